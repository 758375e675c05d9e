/** A release can read the warnings and failure causes that a later one has added. */
import { describe, expect, it } from 'vitest';
import { clusterWarningSchema } from '../../../../src/domain/cluster/warning.ts';
import { failureSchema } from '../../../../src/domain/failure/failure.ts';
import { failureCauseSchema } from '../../../../src/domain/failure/failure-cause.ts';

describe.each([
  ['a warning', clusterWarningSchema, 'shared-storage'],
  ['a failure cause', failureCauseSchema, 'empty-lists'],
])('%s', (_, schema, knownCode) => {
  it('is read as a generic one if its code is unknown, and can be stored again', () => {
    const generic = schema.parse({ code: 'added-later', hosts: ['a1'] });

    expect(generic).toEqual({ code: 'unrecognized', storedCode: 'added-later' });
    expect(schema.parse(generic)).toEqual(generic);
  });

  it('is read as it is if its code is known', () => {
    expect(schema.parse({ code: knownCode, ocp: 'hz' })).toEqual({ code: knownCode, ocp: 'hz' });
  });

  it.each([{ code: knownCode }, { code: knownCode, ocp: 1 }, { code: 1 }, {}, 'A sentence.'])(
    'is rejected if it is %j',
    (value) => {
      expect(schema.safeParse(value).success).toBe(false);
    },
  );
});

it('reads a failure of an unknown kind as an unclassified one', () => {
  expect(failureSchema.parse({ kind: 'added-later', detail: 'No.' })).toEqual({ detail: 'No.' });
});
