/** Guarantees 3 and 4: the requester gets the credentials, and no one else learns a secret. */

import { isCredentialFailure } from '../../../../src/domain/failure/failure.ts';
import type { RequestSecrets } from '../../../../src/domain/request/secrets.ts';
import { ENCRYPTION_KEY } from '../../../support/ocp/example-secrets.ts';
import { LOGINS } from '../../../support/world/bot.ts';
import { findChangeTime, PASSWORDS } from '../../../support/world/changes.ts';
import type { Entry } from '../../../support/world/journal.ts';
import type { World } from '../../../support/world/world.ts';
import { hasReceivedFile, wasMovedOutInConsole } from './history.ts';
import type { Subject } from './subject.ts';

const SECRETS = [ENCRYPTION_KEY, ...Object.values(PASSWORDS), ...Object.values(LOGINS)];

/** No cluster moves out before the requester has the credentials of its whole migration. */
export function deliversCredentialsFirst(
  { call }: Entry<'write'>,
  { key, request, migration }: Subject,
  world: World,
): boolean {
  if (call !== 'moveOut' || request.spec.exportedInConsole) return true;
  return migration.clusters.every(
    (other) => hasReceivedFile(other, world) || (other !== key && wasMovedOutInConsole(other, world)),
  );
}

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
export function deletesSecrets({ request, migration, key }: Subject, world: World): boolean {
  const secrets = readSecrets(request.id, world);
  if (secrets === undefined || request.endedAt !== undefined) return secrets === undefined;
  // Deleting only some of the secrets takes a write.
  if (world.faults.list('storage').some(({ mode }) => mode === 'full')) return true;
  const needsKey = request.migrations.some(
    ({ outcome, history, clusters }) =>
      !outcome && Object.keys(history.credentialFiles).length < clusters.length,
  );
  const hasPassword = secrets['root@sys']?.[key] !== undefined || secrets['proxyro@sys']?.[key] !== undefined;
  return (needsKey || secrets.key === undefined) && !(migration.outcome && hasPassword);
}

/** The secrets that a crash has left behind without a request are deleted at startup. */
export function deletesOrphanedSecrets(_subject: Subject, { storage }: World): boolean {
  return !storage.files.has('sealed/MO-ORPHAN');
}

function readSecrets(requestId: string, { storage }: World): RequestSecrets | undefined {
  const file = storage.files.get(`sealed/${requestId}`);
  return file && JSON.parse(Buffer.from(file, 'hex').toString());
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
  // The password command knows the new password.
  if (world.setup.hasPasswordCommand && event.type === 'stalled' && failure?.kind === 'wrong-password') {
    return false;
  }
  const hasChangedPassword = migration.clusters.some(
    (key) => findChangeTime(world, key, 'password') !== undefined,
  );
  const hasWrongCredential = world.setup.requests.some(({ hasWrongSshCredential }) => hasWrongSshCredential);
  // The form asks only for what the target needs.
  const isReturning = migration.destination === 'source';
  return isReturning || (failure?.kind === 'wrong-ssh-credential' ? hasWrongCredential : hasChangedPassword);
}
