/** Guarantee 4, and how long secrets are kept. */

import { isCredentialFailure } from '../../../src/domain/migration/failure.ts';
import type { RequestSecrets } from '../../../src/domain/request/secrets.ts';
import { findChangeTime, PASSWORDS } from '../actors/cluster-changes.ts';
import { ENCRYPTION_KEY } from '../actors/slack-user.ts';
import { LOGINS } from '../world/bot.ts';
import type { Entry } from '../world/journal.ts';
import type { World } from '../world/world.ts';
import type { Subject } from './subject.ts';

const SECRETS = [ENCRYPTION_KEY, ...Object.values(PASSWORDS), ...Object.values(LOGINS)];

/** No file, message or log line contains the encryption key, a password or a token. */
export function revealsNoSecret(_subject: Subject, { storage, slack, journal }: World): boolean {
  const texts = [
    ...storage.files.values(),
    ...slack.messages.flatMap(({ text, blocks }) => [text, blocks]),
    ...[...journal.list('post'), ...journal.list('log')].map(({ text }) => text),
  ];
  return !texts.some((text) => SECRETS.some((secret) => text.includes(secret)));
}

/** A password is deleted when its migration ends, and the key once all credential files are delivered. */
export function deletesSecrets({ request, migration, key }: Subject, { storage }: World): boolean {
  const file = storage.files.get(`sealed/${request.id}`);
  if (file === undefined || request.endedAt !== undefined) return file === undefined;
  const secrets: RequestSecrets = JSON.parse(Buffer.from(file, 'hex').toString());
  const needsKey = request.migrations.some(
    ({ outcome, history, clusters }) => !outcome && history.delivered.length < clusters.length,
  );
  return (needsKey || secrets.key === undefined) && !(migration.outcome && secrets.passwords?.[key]);
}

/** Moveout keeps a secret until its last use, so it asks again only for one that is really wrong. */
export function keepsSecretsWhileNeeded(
  { event }: Entry<'event'>,
  { migration }: Subject,
  world: World,
): boolean {
  const failure = event.type === 'stalled' || event.type === 'operation-rejected' ? event.failure : undefined;
  if (failure?.cause?.code === 'encryption-key-lost') return false;
  if (!isCredentialFailure(failure)) return true;
  const hasChangedPassword = migration.clusters.some(
    (key) => findChangeTime(world, key, 'password') !== undefined,
  );
  const hasWrongCredential = world.setup.requests.some(({ hasWrongSshCredential }) => hasWrongSshCredential);
  // The form asks only for what the target needs.
  const isReturning = migration.destination === 'source';
  return isReturning || (failure?.kind === 'wrong-ssh-credential' ? hasWrongCredential : hasChangedPassword);
}
