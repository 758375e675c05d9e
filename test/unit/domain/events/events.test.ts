/** The schema with which stored events are read. */
import { describe, expect, it } from 'vitest';
import { eventSchema } from '../../../../src/domain/events/events.ts';
import { buildRequestedEvent, EXAMPLE_SPEC } from '../../../support/domain/requests.ts';

describe('a stored event', () => {
  it('can still be read if its spec has an obsolete field, which is dropped', () => {
    const stored = { ...buildRequestedEvent(), spec: { ...EXAMPLE_SPEC, configAddress: '' } };

    expect(eventSchema.parse(stored)).toEqual({ ...stored, spec: EXAMPLE_SPEC });
  });

  it('can name Enterprise Grid users, whose IDs start with W, and user groups, whose IDs start with S', () => {
    const stored = {
      ...buildRequestedEvent(),
      actor: 'W0ADA',
      spec: { ...EXAMPLE_SPEC, approvers: ['W0GRACE', 'S0DBA'] },
    };

    expect(eventSchema.parse(stored)).toEqual(stored);
  });
});
