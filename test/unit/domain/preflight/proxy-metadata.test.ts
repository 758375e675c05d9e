/** When an OBProxy may move out before its clusters, although the source might reach its own data through one. */
import { describe, expect, it } from 'vitest';
import { findMetadataBlocker } from '../../../../src/domain/preflight/proxy-metadata.ts';

describe('the check of an OBProxy for a metadata cluster', () => {
  const facts = {
    ocp: 'hz',
    proxies: [
      { name: 'shop', serves: ['shop:1'] },
      { name: 'crm', serves: ['shop:1', 'crm:1'] },
      { name: 'all', serves: ['shop:1', 'crm:1', 'meta:1'] },
      { name: 'gone', serves: ['meta:1'], hasLeft: true },
      { name: 'silent', serves: [], areLinksUnknown: true },
    ],
    suspicions: { 'shop:1': 'none', 'crm:1': 'unknown', 'meta:1': 'suspected' },
  } as const;

  it('passes if none of its own clusters is suspected', () => {
    expect(findMetadataBlocker('shop', facts)).toBeUndefined();
  });

  it('passes if it has already moved out', () => {
    expect(findMetadataBlocker('gone', facts)).toBeUndefined();
  });

  it('blocks on a suspected cluster, without waiting for an unknown one', () => {
    expect(findMetadataBlocker('all', facts)).toEqual({
      level: 'blocker',
      failure: { cause: { code: 'proxy-serves-metadata', ocp: 'hz', proxy: 'all', cluster: 'meta:1' } },
    });
  });

  it.each([
    { missing: "a cluster's tenants", proxy: 'crm', code: 'proxy-tenants-unreported' },
    { missing: 'its links', proxy: 'silent', code: 'proxy-links-unreported' },
    { missing: 'its entry in the list', proxy: 'hidden', code: 'proxy-links-unreported' },
  ])('waits for $missing', ({ proxy, code }) => {
    expect(findMetadataBlocker(proxy, facts)).toMatchObject({
      level: 'blocker',
      isUnread: true,
      failure: { cause: { code } },
    });
  });

  it('waits for an unreadable OBProxy list', () => {
    expect(findMetadataBlocker('shop', { ...facts, proxies: undefined })).toMatchObject({
      level: 'blocker',
      isUnread: true,
      failure: { cause: { code: 'proxy-links-unreported' } },
    });
  });
});
