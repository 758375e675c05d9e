import { expect, it } from 'vitest';
import { renderForm } from '../../../src/slack/form/view.ts';
import { formatExistingRequest } from '../../../src/slack/views/form/notices.ts';
import { buildClusterFacts } from '../../fixtures/clusters.ts';
import { buildForm, SKIPPED_SEARCH } from '../../fixtures/forms.ts';
import { buildFixture } from '../../gallery/requests.ts';

const form = buildForm([[buildClusterFacts({ name: 'campaigns' })]], 'sh', { excluded: [SKIPPED_SEARCH] });

it('names clusters as code, and lists the skipped ones with their reason above the fields', () => {
  const intro = JSON.stringify(renderForm(form).view.blocks[0]);
  expect(intro).toMatch(/`campaigns`.*`search` \(.+\)/);
  expect(intro).not.toMatch(/[^`](campaigns|search)/);
});

it('repeats the skipped clusters above the submit button only after a submission', () => {
  expect(renderForm(form).view.blocks.at(-1)?.type).toBe('input');
  expect(JSON.stringify(renderForm(form, '').view.blocks.at(-1))).toContain('`search`');
});

it('says when a cluster left, and who requested it', () => {
  const { view } = buildFixture('completed');
  const [cluster] = view.status.clusters;
  const text = formatExistingRequest(view, undefined, cluster?.key);
  expect(text).toContain(cluster?.endedAt?.slice(0, 16).replace('T', ' '));
  expect(text).toContain(`<@${view.spec.requester}>`);
});
