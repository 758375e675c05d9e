/** The credential import and its buttons, on a card and in lists. */
import type { Button, KnownBlock } from '@slack/types';
import type { CredentialImport } from '../../domain/follow-up/credential-import.ts';
import type { ImportResolution } from '../../domain/request/events.ts';
import { buildButton, buildButtonRow, buildSection } from '../blocks/builders.ts';
import { formatImportInstruction, formatImportItem, IMPORT_LABELS } from '../messages/credential-import.ts';
import type { RequestView } from '../messages/view-context.ts';
import { encodeImportValue, IMPORT_ACTION_IDS } from '../wire-ids.ts';

/** How many blocks {@link renderImportRow} returns. */
export const BLOCKS_PER_IMPORT_ROW = 2;

function renderButton(item: CredentialImport, resolution: ImportResolution): Button {
  return buildButton(IMPORT_LABELS[resolution], IMPORT_ACTION_IDS[resolution], encodeImportValue(item));
}

/** Renders a request's imports for its card. An import is the next step only if nothing else is left to do. */
export function renderCardImports({ spec, status }: RequestView): KnownBlock[] {
  const { credentialImports, followUps, endedAt } = status;
  const isNextStep = endedAt !== undefined && followUps.length + credentialImports.length === 1;
  return credentialImports.map((item) => ({
    ...buildSection(`${isNextStep ? '*Next step:*' : '☐'} ${formatImportInstruction(item, spec)}`),
    accessory: renderButton(item, 'done'),
  }));
}

/** Formats an import for a list that covers several requests. It is routine, so it has no warning icon. */
export function formatImportLine(item: CredentialImport): string {
  return `☐ ${item.requestId}: ${formatImportItem(item)}`;
}

/** Renders an import with both of its buttons, for a list that covers several requests. */
export function renderImportRow(item: CredentialImport): KnownBlock[] {
  return [
    buildSection(formatImportLine(item)),
    ...buildButtonRow([renderButton(item, 'done'), renderButton(item, 'dismissed')]),
  ];
}
