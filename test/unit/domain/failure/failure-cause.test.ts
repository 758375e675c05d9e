/**
 * A release can read the warnings and failure causes that a later one has added, so that a downgrade works. Each
 * `knownCode` here has one parameter, which is the name of an OCP.
 */
import { describe, expect, it } from 'vitest';
import { clusterWarningSchema } from '../../../../src/domain/cluster/warning.ts';
import { failureCauseSchema } from '../../../../src/domain/failure/failure-cause.ts';

describe.each([
  { subject: 'warning', schema: clusterWarningSchema, knownCode: 'shared-storage' },
  { subject: 'failure cause', schema: failureCauseSchema, knownCode: 'empty-lists' },
])('a stored $subject', ({ schema, knownCode }) => {
  it('is read as a generic one if its code is unknown, and can be stored again', () => {
    const generic = schema.parse({ code: 'added-later', hosts: ['a1'] });

    expect(generic).toEqual({ code: 'unrecognized', storedCode: 'added-later' });
    expect(schema.parse(generic)).toEqual(generic);
  });

  it('is read as it is if its code is known', () => {
    expect(schema.parse({ code: knownCode, ocp: 'hz' })).toEqual({ code: knownCode, ocp: 'hz' });
  });

  it.each<{ defect: string; value: unknown }>([
    { defect: 'a known code lacks its parameter', value: { code: knownCode } },
    { defect: 'a known code has a parameter of the wrong type', value: { code: knownCode, ocp: 1 } },
    { defect: 'its code is not a string', value: { code: 1 } },
    { defect: 'it has no code', value: {} },
    { defect: 'it is not an object', value: 'A sentence.' },
  ])('is rejected as damaged if $defect', ({ value }) => {
    expect(schema.safeParse(value).success).toBe(false);
  });
});
