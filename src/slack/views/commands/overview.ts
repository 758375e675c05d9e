/** The building blocks of App Home, `status`, `list` and `history`. */

import type { Button, HeaderBlock, KnownBlock, SectionBlock } from '@slack/types';
import type { OcpListing } from '../../../domain/cluster/cluster.ts';
import {
  buildContextBlock,
  buildSection,
  buildSections,
  formatLink,
  MAX_MESSAGE_SECTIONS,
} from '../../text/blocks.ts';
import { formatUnreadableOcps } from '../../text/failures.ts';
import { joinItems } from '../../text/lists.ts';
import { compact } from '../../text/mrkdwn.ts';
import type { ListedRequest } from './request-list.ts';

/** Where the whole job stands. Every overview is rendered from this. */
export interface Overview {
  readonly listings: readonly OcpListing[];
  /** The requests that are open or have a follow-up, the oldest first. */
  readonly requests: readonly ListedRequest[];
}

/** One item of an overview. Its texts are mrkdwn. */
export interface OverviewEntry {
  readonly line: string;
  readonly details?: readonly string[];
  /** The request whose ID follows the line, as a link to its card and thread. */
  readonly request?: ListedRequest;
  /** Acts on exactly what the entry names. */
  readonly button?: Button | undefined;
  /** A safety rule that is shown instead of the entry if that does not fit. */
  readonly fallbackWarning?: string | undefined;
}

/** How much of a group is shown. The groups of a view share Slack's limits on blocks and on characters. */
export interface GroupLimit {
  readonly entries: number;
  readonly characters: number;
}

interface EntryGroup {
  readonly title: string;
  readonly entries: readonly OverviewEntry[];
  readonly limit: GroupLimit;
  /** Appears in small print below the title. */
  readonly hint?: string;
  /** Set if the entries are short lines without buttons, which need no space between them. */
  readonly isCompact?: boolean;
  /** Says how to find the entries that do not fit. */
  readonly overflowHint?: string;
}

const MAX_HIDDEN_IDS = 20;

/** Renders the large title of a view, from plain text. */
export function renderHeader(title: string): HeaderBlock {
  return { type: 'header', text: { type: 'plain_text', text: title } };
}

export function renderUnreadableOcps({ listings }: Pick<Overview, 'listings'>): KnownBlock[] {
  return buildSections(formatUnreadableOcps(listings), { maxBlocks: 1 });
}

/** Renders a divider, a title and the entries that fit, and counts the others. Empty if there are no entries. */
export function renderGroup({
  title,
  entries,
  limit,
  hint,
  isCompact,
  overflowHint,
}: EntryGroup): KnownBlock[] {
  if (entries.length === 0) return [];

  const blocks: KnownBlock[] = [{ type: 'divider' }, buildSection(`*${title}*`)];
  if (hint !== undefined) blocks.push(buildContextBlock(hint));

  const shown = selectFittingEntries(entries, limit);
  if (isCompact) {
    blocks.push(...buildSections(shown.map(formatEntry), { maxBlocks: MAX_MESSAGE_SECTIONS }));
  } else {
    blocks.push(...shown.map(renderEntry));
  }

  const hidden = entries.slice(shown.length);
  if (hidden.length > 0) blocks.push(renderOverflow(hidden, overflowHint));
  return blocks;
}

/** Selects the leading entries that are within the limit, and always the first one. */
function selectFittingEntries(entries: readonly OverviewEntry[], limit: GroupLimit): OverviewEntry[] {
  const shown: OverviewEntry[] = [];
  let characters = 0;
  for (const entry of entries.slice(0, limit.entries)) {
    characters += formatEntry(entry).length;
    if (characters > limit.characters && shown.length > 0) break;
    shown.push(entry);
  }
  return shown;
}

function renderEntry(entry: OverviewEntry): SectionBlock {
  const section = buildSection(formatEntry(entry));
  return entry.button === undefined ? section : { ...section, accessory: entry.button };
}

function formatEntry({ line, request, details = [] }: OverviewEntry): string {
  const link = request && formatLink(request.cardLink, request.status.id);
  return [compact([line, link]).join(' · '), ...details].join('\n');
}

function renderOverflow(hidden: readonly OverviewEntry[], hint: string | undefined): SectionBlock {
  const ids = new Set(hidden.flatMap(({ request }) => request?.status.id ?? []));
  const place = ids.size === 0 ? '' : `, in ${joinItems([...ids], MAX_HIDDEN_IDS)}`;
  const warnings = new Set(hidden.map(({ fallbackWarning }) => fallbackWarning));
  return buildSection(compact([`… and ${hidden.length} more${place}.`, hint, ...warnings]).join('\n'));
}
