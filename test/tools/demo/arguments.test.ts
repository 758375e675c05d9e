import { resolve } from 'node:path';
import { describe, expect, it } from 'vitest';
import { createExampleInventory } from '../../../src/simulators/ocp/state/example-inventory.ts';
import { parseDemoArguments } from './arguments.ts';
import { findDemoSubject } from './subject.ts';

describe("the demo's command line", () => {
  const SHELL = { INIT_CWD: resolve('docs'), MOVEOUT_INVENTORY: 'shell.yaml' };

  it.each<[string[], NodeJS.ProcessEnv, object]>([
    [[], {}, { cluster: undefined, inventory: undefined, hasTarget: true, keptHosts: [] }],
    [['orders:1003', '--no-target'], {}, { cluster: 'orders:1003', hasTarget: false }],
    [['--keep-host', 'a', '--keep-host=b'], {}, { keptHosts: ['a', 'b'], hasTarget: false }],
    [[], SHELL, { inventory: resolve('docs/shell.yaml') }],
    [['--inventory', 'own.yaml'], SHELL, { inventory: resolve('docs/own.yaml') }],
    [[], { MOVEOUT_INVENTORY: '' }, { inventory: undefined }],
    [[], { npm_config_target: '22.12.0' }, { hasTarget: true }],
    [['--help'], {}, { kind: 'help' }],
  ])('accepts %j with the variables %j', (args, env, expected) => {
    expect(parseDemoArguments(args, env)).toMatchObject({ kind: 'run', ...expected });
  });

  it.each<[string[], NodeJS.ProcessEnv]>([
    [['payments', 'orders'], {}],
    [[''], {}],
    [['--target'], {}],
    [['--inventory='], {}],
    [['--inventory=a', '--inventory=b'], {}],
    [['--keep-host'], {}],
    [['--keep-host', '--no-target'], {}],
    [[], { npm_config_target: '' }],
    [[], { npm_config_inventory: 'own.yaml' }],
    [['payments-a1'], { npm_config_keep_host: 'true' }],
  ])('refuses %j with the variables %j', (args, env) => {
    expect(parseDemoArguments(args, env).kind).toBe('invalid');
  });
});

describe("the demo's subject", () => {
  const inventory = createExampleInventory();

  it.each<[string | undefined, string[], object]>([
    [undefined, [], { name: 'payments' }],
    ['ORDERS:1003', [], { name: 'orders:1003', cluster: { type: 'STANDBY' } }],
    ['orders', [], { kind: 'ambiguous-cluster' }],
    ['status', [], { kind: 'unknown-cluster' }],
    ['payments', ['payments-a1', '10.20.1.11', '10.20.1.12'], { keptHosts: [{ id: 4000 }, { id: 4001 }] }],
    ['coupons', ['loyalty-a1'], { keptHosts: [{ name: 'loyalty-a1' }] }],
    ['payments', ['loyalty-a1'], { kind: 'unknown-host' }],
    ['payments', ['nowhere'], { kind: 'unknown-host' }],
  ])('for %s with the kept hosts %j is %j', (cluster, keptHosts, expected) => {
    expect(findDemoSubject({ cluster, keptHosts }, inventory)).toMatchObject(expected);
  });

  it('cannot keep a host by a name that several have', () => {
    const hosts = inventory.hosts.map((host) => ({ ...host, name: 'db' }));

    const subject = findDemoSubject({ cluster: 'payments', keptHosts: ['db'] }, { ...inventory, hosts });

    expect(subject.kind).toBe('ambiguous-host');
  });
});
