/** Whether the source still has the OBProxy `odp`. */
import { describe, expect, it } from 'vitest';
import type { ListedProxy } from '../../../../src/domain/cluster/proxy.ts';
import { isProxyInSource } from '../../../../src/engine/observation/proxy-presence.ts';
import { UnknownFactError } from '../../../../src/engine/observation/unknown-fact.ts';
import { buildReader } from '../../../support/app/fake-reader.ts';
import { PAYMENTS_HOST } from '../../../support/domain/clusters.ts';
import type { OcpState } from '../../../support/domain/ocp-states.ts';
import { LOYALTY_PROXY, PROXY } from '../../../support/domain/proxies.ts';

const isListedBy = (hz: OcpState) => isProxyInSource(buildReader({ hz }).from('hz'), PROXY);

describe('an OBProxy', () => {
  it.each<{ title: string; listed: ListedProxy; hosted?: string; isPresent: boolean }>([
    { title: 'is found by its name', listed: { ...LOYALTY_PROXY, name: PROXY.name }, isPresent: true },
    {
      title: 'is found by its servers under a new name',
      listed: { ...PROXY, name: 'renamed' },
      isPresent: true,
    },
    {
      title: "is found among a host's services if the list hides it",
      listed: LOYALTY_PROXY,
      hosted: PROXY.name,
      isPresent: true,
    },
    { title: 'is gone although another one is left', listed: LOYALTY_PROXY, isPresent: false },
  ])('$title', async ({ listed, hosted = LOYALTY_PROXY.name, isPresent }) => {
    const hosts = [{ ...PAYMENTS_HOST, services: [{ type: 'OB_PROXY', name: hosted }] }];

    expect(await isListedBy({ overrides: { proxies: [listed], hosts } })).toBe(isPresent);
  });

  it.each(['proxies', 'hosts'] as const)('does not count as gone if the %s cannot be read', async (list) => {
    await expect(isListedBy({ overrides: { proxies: [] }, failing: [list] })).rejects.toThrow(
      UnknownFactError,
    );
  });
});
