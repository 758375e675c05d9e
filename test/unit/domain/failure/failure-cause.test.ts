/**
 * A release can read the warnings and failure causes that a later one has added, so that a downgrade works. Each
 * `knownCode` here has one parameter, which is the name of an OCP.
 */
import { describe, expect, it } from 'vitest';
import { clusterWarningSchema } from '../../../../src/domain/cluster/warning.ts';
import { failureCauseSchema } from '../../../../src/domain/failure/failure-cause.ts';

describe.each([
  ['warning', { schema: clusterWarningSchema, knownCode: 'shared-storage' }],
  ['failure cause', { schema: failureCauseSchema, knownCode: 'empty-lists' }],
])('a stored %s', (_, { schema, knownCode }) => {
  it('is read as a generic one if its code is unknown, and can be stored again', () => {
    const generic = schema.parse({ code: 'added-later', hosts: ['a1'] });

    expect(generic).toEqual({ code: 'unrecognized', storedCode: 'added-later' });
    expect(schema.parse(generic)).toEqual(generic);
  });

  it('is read as it is if its code is known', () => {
    expect(schema.parse({ code: knownCode, ocp: 'hz' })).toEqual({ code: knownCode, ocp: 'hz' });
  });

  it.each<[defect: string, value: unknown]>([
    ['a known code lacks its parameter', { code: knownCode }],
    ['a known code has a parameter of the wrong type', { code: knownCode, ocp: 1 }],
    ['its code is not a string', { code: 1 }],
    ['it has no code', {}],
    ['it is not an object', 'A sentence.'],
  ])('is rejected as damaged if %s', (_, value) => {
    expect(schema.safeParse(value).success).toBe(false);
  });
});
