import { expect, it } from 'vitest';
import { parseSubtaskFailure } from '../../../src/ocp/api/subtask-log.ts';
import { createOcpTextMasker } from '../../../src/ocp/redaction.ts';

const mask = createOcpTextMasker([]);

it.each([
  { title: 'an abbreviated label in escaped JSON', text: String.raw`{\"rootPass\":\"735912\"}` },
  { title: 'an abbreviated label in a map', text: 'stringMap={pass=735912}' },
  { title: 'a label that makes it look like a cluster key', text: 'secretKey:735912' },
])('masks an unknown secret after $title', ({ text }) => {
  expect(mask(text)).not.toContain('735912');
});

it('does not take a check that did not pass for a password', () => {
  const text = 'The check did not pass: No route to host';
  expect(mask(text)).toBe(text);
});

it('quotes nothing from a log whose reason was removed with its context', () => {
  const failure = parseSubtaskFailure('failed, context=TaskContext{a=b}, reason: No route to host', mask);
  expect(failure?.detail).toBeUndefined();
});
