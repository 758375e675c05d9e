/** Runs doctor's checks against stand-ins for Slack and the OCPs, which have only what those checks read. */
import { onTestFinished, vi } from 'vitest';
import { loadConfig } from '../../../src/config/config.ts';
import { createDiagnosticChecks, type DiagnosticOptions } from '../../../src/doctor/doctor.ts';
import { type CheckResult, type DiagnosticCheck, runChecks } from '../../../src/lib/diagnostics.ts';

type DoctorSetup = Partial<Record<keyof DiagnosticOptions, object>>;

/**
 * The value of `leader` when doctor runs inside the running Moveout, as `/moveout doctor`, instead of in a terminal.
 */
export const RUNNING_MOVEOUT = { wasShared: () => false };

/** Creates doctor's checks. By default, it runs in a terminal, with no settings, Slack, storage or OCP. */
export function createDoctorChecks(setup: DoctorSetup): DiagnosticCheck[] {
  return createDiagnosticChecks({ config: loadConfig({}), ocps: [], ...setup } as DiagnosticOptions);
}

/** Runs all checks in virtual time. Returns the result of one, or `undefined` if doctor has no such check. */
export async function runDoctorCheck(name: string, setup: DoctorSetup): Promise<CheckResult | undefined> {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());

  const results = runChecks(createDoctorChecks(setup), String);
  await vi.runAllTimersAsync();
  return (await results).find((result) => result.name === name);
}

/** Creates an OCP of version 4.3.5 that passes every check. It has an SSH credential, a host type and no clusters. */
export function createHealthyOcp(name: string, overrides: object = {}) {
  return {
    name,
    listClusters: async () => [],
    fetchVersion: async () => '4.3.5',
    fetchHostOptions: async () => ({ credentials: [{ id: 1 }], types: [{ id: 1 }] }),
    fetchResources: async () => ({}),
    fetchCluster: async () => undefined,
    listTasks: async () => [],
    fetchBackups: async () => ({}),
    precheckTakeover: async () => ({ valid: false }),
    ...overrides,
  };
}

/**
 * Creates a Slack with a public channel, whose members are Moveout and the user U0ADA. It reports neither the scopes
 * nor the bot's app. `account` is what it says about any user.
 */
export function createSlackStandIn({
  channel = {},
  account = {},
}: {
  channel?: object;
  account?: object;
} = {}) {
  const client = {
    auth: { test: async () => ({ app_id: 'A1' }) },
    bots: { info: async () => ({}) },
    apps: { connections: { open: async () => ({}) } },
    conversations: { info: async () => ({ channel: { is_member: true, ...channel } }) },
    paginate: () => [{ members: ['U0ADA'] }],
    users: { info: async () => ({ user: account }) },
  };
  return { client, appClient: client, channel: 'C1' };
}
