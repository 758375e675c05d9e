/** Which tenant names suggest that a cluster stores its OCP's own data. */
import { describe, expect, it } from 'vitest';
import { assessMetadataSuspicion } from '../../../../src/domain/cluster/metadata.ts';

describe('a cluster with an ordinary name', () => {
  it.each(['ocp_meta', 'ocp_monitor', 'meta_tenant', 'monitor_tenant'])(
    "is suspected if it has the tenant %s, which one of OceanBase's installers creates",
    (tenant) => {
      expect(assessMetadataSuspicion({ name: 'obcluster' }, ['sys', tenant])).toEqual({
        kind: 'suspected',
        tenant,
      });
    },
  );
});
