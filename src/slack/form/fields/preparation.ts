import { buildSection } from '../../text/blocks.ts';
import { formatProxyroPreparation, formatRootPasswordPreparation } from '../../text/console-operations.ts';
import type { FormField } from '../model.ts';
import { toRequestPreview } from '../request-spec.ts';

/** Lists what to prepare for a manual takeover while the source still manages the clusters. */
export const PREPARATION_FIELD: FormField = {
  id: 'preparation',
  isVisible: ({ takeoverRequirements }) => takeoverRequirements === undefined,
  render: (form) => {
    const { spec } = toRequestPreview(form);
    const items = [
      formatRootPasswordPreparation(spec),
      formatProxyroPreparation(spec),
      "Find the new OCP's administrator, the hosts' SSH credentials, and any backup storage keys, load type and TDE settings.",
    ];
    return [buildSection(['*Prepare the takeover first:*', ...items.map((item) => `• ${item}`)].join('\n'))];
  },
};
