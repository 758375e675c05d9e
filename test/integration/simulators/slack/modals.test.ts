/** The simulator's modals must behave like Slack's. A minimal client plays the bot. */
import { afterAll, describe, expect, it, onTestFinished } from 'vitest';
import type { JsonObject } from '../../../../src/simulators/slack/shared/protocol.ts';
import {
  buildActions,
  buildButton,
  buildInput,
  buildModal,
  buildPlain,
  buildTextInput,
} from '../../../support/slack/block-kit-builders.ts';
import { startSlackHarness } from '../../../support/slack/simulator-harness.ts';

let nowMs = Date.now();
const harness = await startSlackHarness({ now: () => nowMs });
afterAll(() => harness.stop());

async function listModalTitles(): Promise<string[]> {
  return (await harness.ada.fetchWorkspace()).views.map(({ title }) => title);
}

describe('a trigger ID', () => {
  it('opens only one modal', async () => {
    const args = { trigger_id: await harness.createTrigger(), view: buildModal() };

    expect(await harness.call('views.open', args)).toMatchObject({ ok: true });
    // This is Slack's error for a trigger ID that has been used.
    expect(await harness.call('views.open', args)).toMatchObject({ error: 'exchanged_trigger_id' });
  });

  it('expires after three seconds', async () => {
    const args = { trigger_id: await harness.createTrigger(), view: buildModal() };

    nowMs += 3_001;

    expect(await harness.call('views.open', args)).toMatchObject({ error: 'expired_trigger_id' });
  });
});

describe('an update of a modal', () => {
  it('needs the latest hash, which each update changes', async () => {
    const { view } = await harness.openModal(buildModal());
    const { id, hash } = view as JsonObject;
    const update = { view_id: id, hash, view: buildModal({ title: buildPlain('Two') }) };

    expect(await harness.call('views.update', update)).toMatchObject({ ok: true });
    expect(await harness.call('views.update', update)).toMatchObject({ error: 'hash_conflict' });
  });

  it('keeps what was typed only where the block and action IDs are unchanged', async () => {
    const blocks = [buildInput('retained', buildTextInput()), buildInput('removed', buildTextInput())];
    const { view } = await harness.openModal(buildModal({ blocks }));
    const { id, hash } = view as JsonObject;
    const openView = await harness.ada.waitForView();
    await openView.type('retained', 'first text');
    await openView.type('removed', 'second text');

    const newBlocks = [buildInput('retained', buildTextInput()), buildInput('new', buildTextInput())];
    await harness.call('views.update', { view_id: id, hash, view: buildModal({ blocks: newBlocks }) });
    await openView.refresh();

    expect(openView.values).toMatchObject({
      retained: { a: { value: 'first text' } },
      new: { a: { value: null } },
    });
  });
});

describe('a submission', () => {
  it.each<{ flaw: string; block: JsonObject; typed: string; error: string }>([
    {
      flaw: 'an empty required field',
      block: buildInput('text', buildTextInput(), { optional: false }),
      typed: '',
      error: 'Please complete this required field.',
    },
    {
      flaw: 'text below min_length, in which an emoji counts as one character',
      block: buildInput('text', buildTextInput({ min_length: 3 })),
      typed: 'é🚢',
      error: 'Please enter at least 3 characters.',
    },
    {
      flaw: 'text above max_length',
      block: buildInput('text', buildTextInput({ max_length: 2 })),
      typed: 'abc',
      error: 'Please enter at most 2 characters.',
    },
  ])('is rejected before it reaches the bot if it has $flaw', async ({ block, typed, error }) => {
    await harness.openModal(buildModal({ blocks: [block] }));
    const view = await harness.ada.waitForView();
    await view.type('text', typed);
    const countBefore = harness.bot.envelopes.length;

    const { errors } = await view.submit();

    expect(errors).toEqual({ text: error });
    expect(harness.bot.envelopes).toHaveLength(countBefore);
  });
});

describe("the bot's response to a submission", () => {
  /** Submits a modal with the input block `text` and the actions block `row`, and returns what the user gets. */
  async function submitWithResponse(response: JsonObject) {
    await harness.openModal(
      buildModal({ blocks: [buildInput('text', buildTextInput()), buildActions(buildButton())] }),
    );
    const view = await harness.ada.waitForView();
    harness.bot.ackPayload = response;
    onTestFinished(() => {
      harness.bot.ackPayload = {};
    });
    return view.submit();
  }

  it('may replace the modal with another view', async () => {
    const result = await submitWithResponse({
      response_action: 'update',
      view: buildModal({ title: buildPlain('Two') }),
    });

    expect(result).toMatchObject({ ok: true });
    expect(await listModalTitles()).toEqual(['Two']);
  });

  it('may show an error at an input block, which keeps the modal open', async () => {
    const result = await submitWithResponse({ response_action: 'errors', errors: { text: 'No.' } });

    expect(result).toMatchObject({ ok: true, errors: { text: 'No.' } });
    expect(await listModalTitles()).toEqual(['One']);
  });

  it('fails, and the modal stays open, if it has an error for a block that is not an input', async () => {
    const result = await submitWithResponse({ response_action: 'errors', errors: { row: 'No.' } });

    expect(result).toMatchObject({ ok: false });
    expect(await listModalTitles()).toEqual(['One']);
  });
});

describe('closing a modal', () => {
  /** Opens and closes a modal, and returns the types of the payloads that the bot gets for the closing. */
  async function closeModal(fields: JsonObject) {
    await harness.openModal(buildModal(fields));
    const view = await harness.ada.waitForView();
    const countBefore = harness.bot.envelopes.length;
    await view.close();
    return harness.bot.envelopes.slice(countBefore).map(({ payload }) => payload.type);
  }

  it('tells the bot if the modal sets notify_on_close', async () => {
    expect(await closeModal({ notify_on_close: true })).toEqual(['view_closed']);
  });

  it('does not tell the bot without notify_on_close', async () => {
    expect(await closeModal({ notify_on_close: false })).toEqual([]);
  });
});
