/**
 * Text that Moveout quotes from OCP may hold secrets that Moveout has never seen. It recognizes those only by the label
 * before them. Here, such a secret is 735912.
 */
import { describe, expect, it } from 'vitest';
import { parseSubtaskFailure } from '../../../src/ocp/api/subtask-log.ts';
import { createOcpTextMasker } from '../../../src/ocp/redaction.ts';

const mask = createOcpTextMasker([]);

describe("masking OCP's text", () => {
  it.each([
    { label: 'an abbreviated label in escaped JSON', text: String.raw`{\"rootPass\":\"735912\"}` },
    { label: 'an abbreviated label in a map', text: 'stringMap={pass=735912}' },
    // A cluster key such as `secrets:1001` is not masked, but after a label that ends in "key", a number is.
    { label: 'a label that makes it look like a cluster key', text: 'secretKey:735912' },
  ])('hides an unknown secret after $label', ({ text }) => {
    expect(mask(text)).not.toContain('735912');
  });

  it('does not take a check that did not pass for a password', () => {
    const text = 'The check did not pass: No route to host';

    expect(mask(text)).toBe(text);
  });
});

describe("quoting a subtask's log", () => {
  it("quotes nothing if the reason follows a dump of the subtask's variables", () => {
    // The variables may be secret and may contain brackets, so everything from their start on is removed.
    const log = 'failed, context=TaskContext{a=b}, reason: No route to host';

    expect(parseSubtaskFailure(log, mask)?.detail).toBeUndefined();
  });
});
