import { databaseAccountSchema } from '../../../../src/domain/failure/database-account.ts';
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
    ).map(({ clusters, ...prompt }) => ({ clusters: clusters.join(''), ...prompt })),
  [
    'root@sys | abcdefg | | root@sys abcdefg, proxyro@sys abcdefg',
    'root@sys | gz | | root@sys abcdef, root@sys g isIndividual isRequired, proxyro@sys abcdefg',
    'root@sys | bcdefg | | root@sys a, proxyro@sys abcdefg',
    'proxyro@sys | cdefg | | root@sys abcdefg, proxyro@sys ab, proxyro@sys c isIndividual, proxyro@sys d isIndividual, proxyro@sys e isIndividual, proxyro@sys f isIndividual, proxyro@sys g isIndividual',
    'proxyro@sys | | g | root@sys abcdefg, proxyro@sys abcdef, proxyro@sys g isIndividual isRequired',
    'proxyro@sys | b | cdefg | root@sys abcdefg, proxyro@sys bcdefg isRequired',
    'proxyro@sys | | abcdefg | root@sys abcdefg, proxyro@sys abcdefg isRequired',
  ],
);
