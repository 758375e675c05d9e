/** The result of a request without a target. `payments-a1` is approved for deletion. */
import { describe, expect, it } from 'vitest';
import { getFollowUpSeverity } from '../../../../src/domain/status/severity.ts';
import { buildRequest } from '../../../support/domain/request-builder.ts';
import { buildClusterSpec, PAYMENTS, THREE_MIGRATIONS } from '../../../support/domain/requests.ts';
import { buildExample } from '../../../support/views/example-requests.ts';

const NO_TARGET = { target: undefined };
const moveOut = () => buildRequest(NO_TARGET).approve().migrate();

describe('a plain move-out', () => {
  it('succeeds before the takeover, whose follow-up stays a warning', () => {
    const { status } = moveOut();

    expect(status).toMatchObject({
      severity: 'none',
      moveOutResult: { isSuccess: true, mayHaveRecords: false },
      hosts: { deleted: [{ name: 'payments-a1' }] },
    });
    expect(getFollowUpSeverity(status)).toBe('warning');
  });

  it.each<{ place: string; ocps: string[] | undefined; isSuccess: boolean }>([
    { place: 'one OCP', ocps: ['sh'], isSuccess: true },
    { place: 'two OCPs', ocps: ['hz', 'sh'], isSuccess: false },
    { place: 'an unknown place', ocps: undefined, isSuccess: false },
  ])('has isSuccess $isSuccess once its cluster is in $place', ({ ocps, isSuccess }) => {
    expect(moveOut().recheck({ ocps }).status.moveOutResult?.isSuccess).toBe(isSuccess);
  });

  it('stays a warning if a host was not deleted, even after its follow-ups are closed', () => {
    const builder = buildRequest(NO_TARGET).approve().moveOut({ deletesHosts: false });
    builder.record({ type: 'hosts-deleted', clusters: [PAYMENTS], remainingHosts: ['payments-a1'] });
    builder.check({ ocps: [] }).end('moved-out').closeFollowUps();

    expect(builder.status).toMatchObject({
      severity: 'warning',
      moveOutResult: { isSuccess: false, isAsApproved: false },
      hosts: { deleted: [], undeleted: [{ name: 'payments-a1' }] },
    });
  });

  it('has no result while it runs, and is no success if the rest is canceled', () => {
    const builder = buildRequest({ ...THREE_MIGRATIONS, ...NO_TARGET })
      .approve()
      .migrate();

    expect(builder.status.moveOutResult).toBeUndefined();
    expect(builder.cancel().status.moveOutResult?.isSuccess).toBe(false);
  });

  it("is no success while an OBProxy's follow-up is open, and may leave a record for that OBProxy", () => {
    const { status } = buildExample('follow-up-obproxy-move', 'single', {
      ...NO_TARGET,
      keepClusterInfo: true,
    }).view;

    expect(status.moveOutResult).toMatchObject({
      isAsApproved: true,
      isSuccess: false,
      mayHaveRecords: true,
    });
  });

  it('may leave a record if the links to OBProxies were unknown', () => {
    const migrations = [[buildClusterSpec({ hasUnknownProxyLinks: true })]];
    const { status } = buildRequest({ ...NO_TARGET, migrations, keepClusterInfo: true })
      .approve()
      .migrate();

    expect(status.moveOutResult?.mayHaveRecords).toBe(true);
  });
});
