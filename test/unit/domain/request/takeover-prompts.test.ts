import { databaseAccountSchema } from '../../../../src/domain/request/secrets.ts';
import { revisePasswordPrompts } from '../../../../src/domain/request/takeover-prompts.ts';
import { testRule } from '../../../fixtures/rule-table.ts';

// Both accounts have one input for the clusters a to g. Columns: the account, and for which clusters its password
// was wrong or omitted.
testRule(
  'revises the password inputs',
  (name, wrong, omitted) =>
    revisePasswordPrompts(
      databaseAccountSchema.options.map((account) => ({
        account,
        clusters: [...'abcdefg'],
        isRequired: false,
      })),
      [...wrong, ...omitted].map((cluster) => ({
        cluster,
        account: databaseAccountSchema.parse(name),
        failure: {},
        isOmitted: omitted.includes(cluster),
      })),
    ).map(({ clusters, account: _, ...flags }) => ({ clusters: clusters.join(''), ...flags })),
  [
    'root@sys | abcdefg | | abcdefg, abcdefg',
    'root@sys | gz | | abcdef, g isIndividual isRequired, abcdefg',
    'root@sys | bcdefg | | a, abcdefg',
    'proxyro@sys | cdefg | | abcdefg, ab, c isIndividual, d isIndividual, e isIndividual, f isIndividual, g isIndividual',
    'proxyro@sys | | g | abcdefg, abcdef, g isIndividual isRequired',
    'proxyro@sys | b | cdefg | abcdefg, bcdefg isRequired',
    'proxyro@sys | | abcdefg | abcdefg, abcdefg isRequired',
  ],
);
