import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { loadSourceInventory } from '../../../../src/simulators/ocp/factory.ts';
import { loadInventory } from '../../../../src/simulators/ocp/inventory-file/loader.ts';
import { createExampleInventory } from '../../../../src/simulators/ocp/state/example-inventory.ts';
import { buildProxyFirstInventory, buildRehearsalInventory } from '../../../support/ocp/large-inventory.ts';
import { createTempDir } from '../../../support/system/temp-directory.ts';

async function write(content: string | Buffer): Promise<string> {
  const file = join(await createTempDir(), 'mine.yaml');
  await writeFile(file, content);
  return file;
}

async function load(content: string | Buffer) {
  return loadInventory(await write(content));
}

const SHOP = 'clusters:\n- name: shop\n  servers: [10.0.0.1]\n';
const PAIR = `${SHOP}- name: other\n  servers: [10.0.0.1, 10.0.0.2]\n`;
const HOST = `${SHOP}hosts:\n- innerIpAddress: 10.0.0.1\n`;
const PROXY = 'proxyClusters:\n- name: front\n  servers: [10.0.0.9]\n';
const PROXY_HOST = 'hosts:\n- innerIpAddress: 10.0.0.9\n  services: [{ type: OB_PROXY, name: front }]\n';

const MISTAKES: [flaw: string, content: string | Buffer, expected: string][] = [
  ['an empty file', '# Nothing', 'is empty'],
  ['UTF-16', Buffer.from(SHOP, 'utf16le'), 'Save it as UTF-8'],
  ['truncated JSON', '{"credentials":[{"password":"secret"', 'at line 1'],
  ['a mistyped host', `${SHOP}hosts:\n- innerIpAddress: 10.0.0.7`, 'hosts[0].innerIpAddress: No cluster'],
  ['two documents', `${SHOP}---\n${SHOP}`, 'line 4. A second document'],
  ['a repeated field', `${SHOP}  name: secret`, 'line 4. A field appears twice'],
  ['a YAML warning', `${SHOP}  status: !secret RUNNING`, 'line 4. Put quotes'],
  ['an unknown alias', `${SHOP}  status: *secret`, 'alias'],
  ['plain text', 'secret', 'no section named "clusters"'],
  ['a misspelled section', `${SHOP}host: []`, 'Did you mean hosts?'],
  [
    'a misspelled field',
    `${SHOP}  standbyof: secret`,
    'clusters[0]: Unknown field standbyof. Did you mean standbyOf?',
  ],
  ['a value that became a field', 'clusters: [{ password: a,secret }]', 'Unknown field.'],
  ['ip in a host', `${SHOP}hosts: [{ ip: 10.0.0.1 }]`, 'Did you mean innerIpAddress?'],
  ['a forgotten value', `${SHOP}  standbyOf:`, 'standbyOf: The value is missing'],
  ['a misspelled status', `${SHOP}  status: stoped`, 'Did you mean STOPPED?'],
  ['an unknown type', `${SHOP}  type: secret`, 'type: Write one of PRIMARY, STANDBY'],
  ['an invalid version', `${SHOP}version: secret`, 'version: Write a version'],
  ['a numeric password', `${SHOP}credentials: [{ password: 47114711 }]`, 'password: Write text'],
  ['an invalid address', SHOP.replace('10.0.0.1', 'secret'), 'servers[0].ip: Write an IP'],
  ['an invalid port', `${HOST}  sshPort: 47114711`, 'sshPort: Write at most 65535'],
  ['no servers', 'clusters: [{ name: shop }]', 'clusters[0]: Add its addresses'],
  ['servers and zones', `${SHOP}  zones: [{ name: a, servers: [10.0.0.2] }]`, 'both servers and zones'],
  ['a repeated ID', PAIR.replaceAll('- name', '- id: 1\n  name'), 'repeats clusters[0].id'],
  ['a repeated name', PAIR.replace('other', 'shop'), 'a different obClusterId'],
  ['a repeated server', PAIR.replace('0.2', '0.1'), 'repeats clusters[1].servers[0]. List each host once'],
  ['a repeated host', `${HOST}- innerIpAddress: 10.0.0.1`, 'repeats hosts[0].innerIpAddress'],
  ['a misspelled primary', `${PAIR}  standbyOf: shopp`, 'Did you mean shop?'],
  ['its own standby', `${SHOP}  standbyOf: shop`, 'standbyOf: No cluster matches'],
  ['a primary as a standby', `${PAIR}  standbyOf: shop\n  type: PRIMARY`, 'Remove type or standbyOf'],
  ['an OBProxy of no cluster', `${SHOP}${PROXY}`, 'proxyClusters[0]: This OBProxy serves no cluster'],
  [
    'an OBProxy that only its own host names',
    `${SHOP}${PROXY_HOST}  name: a`,
    'proxyClusters: [{ name: front, serves: [accounts] }]',
  ],
  ['an OBProxy of a misspelled cluster', `${SHOP}${PROXY}  serves: [shopp]`, 'Did you mean shop?'],
  [
    'an OBProxy of one of two namesakes',
    `${PAIR.replace('other', 'shop')}  obClusterId: 7\n${PROXY}  serves: [shop]`,
    'serves[0]: Several clusters',
  ],
  ['an OBProxy without servers', `${SHOP}proxyClusters: [{ name: a, serves: [shop] }]`, 'Add its addresses'],
  ['a misspelled field of an OBProxy', `${SHOP}${PROXY}  serve: [shop]`, 'Did you mean serves?'],
  ['servers and obproxies', `${SHOP}${PROXY}  obproxies: []`, 'both servers and obproxies'],
  [
    'serves and obLinks',
    `${SHOP}${PROXY}  serves: [shop]\n  obLinks: [{ clusterName: shop, obClusterId: 2001 }]`,
    'both serves and obLinks',
  ],
  [
    "an OBProxy's package name",
    `${HOST}  services: [{ type: obproxy-ce, name: a }]`,
    'Did you mean OB_PROXY?',
  ],
  ['a misspelled OBProxy', `${HOST}  services: [{ type: OBProxy, name: a }]`, 'Did you mean OB_PROXY?'],
  [
    'a backup of no cluster',
    `${SHOP}backups: [{ clusterName: secret, obClusterId: 1 }]`,
    'backups[0]: No cluster',
  ],
];

describe('an inventory file', () => {
  it("may copy an entry's fields with YAML's merge key", async () => {
    const first = '- &first { name: shop, status: STOPPED, servers: [10.0.0.1] }';

    const { clusters } = await load(`clusters:\n${first}\n- <<: *first\n  name: crm\n  servers: [10.0.0.2]`);

    expect(clusters).toMatchObject([{ name: 'shop' }, { name: 'crm', status: 'STOPPED' }]);
  });

  it.each(MISTAKES)('is rejected without quoting a value, for %s', async (_flaw, content, expected) => {
    const message = await load(content).catch(String);

    expect(message).toMatch(/The inventory .*mine\.yaml/);
    expect(message).toContain(expected);
    expect(message).not.toMatch(/secret|47114711/);
  });

  it.each([
    {
      title: "another tool's file",
      content: 'user: { password: secret }\noceanbase-ce: { servers: [10.0.0.1] }',
    },
    {
      title: "a cluster from OCP's API",
      content: `${SHOP}  regionCount: 1\n  tenantCount: 2\n  creator: a\n  vpcId: 1`,
    },
  ])('is rejected with a pointer to the example if it is $title', async ({ content }) => {
    const message = await load(content).catch(String);

    expect(message).toContain('docs/examples/inventory.yaml');
    expect(message).not.toContain('Unknown field');
  });

  it('has a hash that depends on its hosts, and not on its comments', async () => {
    const loadHash = async (content: string) =>
      (await loadSourceInventory(await write(content))).inventoryHash;

    expect(await loadHash(`${HOST}  status: OFFLINE`)).not.toBe(await loadHash(HOST));
    expect(await loadHash(`${HOST}# status: OFFLINE`)).toBe(await loadHash(HOST));
  });

  it('is rejected if it is missing or a directory', async () => {
    const directory = await createTempDir();

    await expect(loadInventory(join(directory, 'missing'))).rejects.toThrow('ENOENT');
    await expect(loadInventory(directory)).rejects.toThrow('EISDIR');
  });

  it('may begin with a byte order mark', async () => {
    expect(await load(`\uFEFF${SHOP}`)).toEqual(await load(SHOP));
  });

  it('links a standby, and gives it a free ID and another port on a shared host', async () => {
    const { clusters, hosts } = await load(`${PAIR}  standbyOf: shop\n  id: 1`);

    expect(clusters).toMatchObject([
      { id: 2, standbyClusters: [{ name: 'other', obClusterId: 2002 }] },
      { id: 1, type: 'STANDBY' },
    ]);
    expect(clusters.map(({ zones }) => zones[0]?.servers[0]?.sqlPort)).toEqual([2881, 3881]);
    expect(hosts).toMatchObject([
      { name: 'shop-1', services: [{ name: 'shop:2001' }, { name: 'other:2002' }] },
      { name: 'other-2' },
    ]);
  });

  it.each([
    {
      title: "only a cluster's host names",
      content: `${HOST}  services: [{ type: OB_PROXY, name: front }]`,
      ip: '10.0.0.1',
    },
    {
      title: "has a cluster's host as its server",
      content: `${SHOP}${PROXY.replace('0.9', '0.1')}`,
      ip: '10.0.0.1',
    },
    { title: 'has its own host', content: `${PAIR}${PROXY}  serves: [shop]`, ip: '10.0.0.9' },
    {
      title: 'its own host names, once the refusal has been followed',
      content: `${SHOP}${PROXY_HOST}  name: a\nproxyClusters: [{ name: front, serves: [shop] }]`,
      ip: '10.0.0.9',
    },
    {
      title: "runs on another cluster's host",
      content: `${PAIR}${PROXY.replace('0.9', '0.2')}  serves: [shop]`,
      ip: '10.0.0.2',
    },
    {
      title: 'serves a pair with one name',
      content: `${PAIR.replace('other', 'shop')}  standbyOf: shop\n${PROXY}  serves: [shop]`,
      ip: '10.0.0.9',
    },
  ])('links an OBProxy that $title', async ({ content, ip }) => {
    const { proxyClusters, hosts } = await load(content);

    expect(proxyClusters).toMatchObject([
      { name: 'front', obproxies: [{ ip }], obLinks: [{ clusterName: 'shop', obClusterId: 2001 }] },
    ]);
    const host = hosts.find(({ innerIpAddress }) => innerIpAddress === ip);
    expect(host?.services).toContainEqual({ type: 'OB_PROXY', name: 'front' });
  });

  it.each([
    ['the built-in example', createExampleInventory()],
    ['`npm run inventory`', buildRehearsalInventory(5)],
    ['`npm run inventory -- --proxy-first`', buildProxyFirstInventory(5)],
  ])('keeps every record of %s', async (_source, inventory) => {
    const json = JSON.stringify(inventory);

    expect(await load(json)).toMatchObject(JSON.parse(json));
  });
});
