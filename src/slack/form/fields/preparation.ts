import { buildSection } from '../../text/blocks.ts';
import { formatProxyroPreparation, formatRootPasswordPreparation } from '../../text/console-operations.ts';
import type { FormField } from '../model.ts';
import { toRequestPreview } from '../request-spec.ts';

/** Lists what a manual takeover needs, and what the requester can get only while the source manages the clusters. */
export const PREPARATION_FIELD: FormField = {
  id: 'preparation',
  isVisible: ({ takeoverRequirements }) => takeoverRequirements === undefined,
  render: (form) => {
    const { spec } = toRequestPreview(form);
    const heading = `*Prepare the takeover ${spec.exportedInConsole ? 'before the export' : 'first'}:*`;
    const items = [
      formatRootPasswordPreparation(spec),
      formatProxyroPreparation(spec),
      "Find the new OCP's administrator, the hosts' SSH credentials, and any backup storage keys, load type and TDE settings.",
    ];
    return [buildSection([heading, ...items.map((item) => `• ${item}`)].join('\n'))];
  },
};
