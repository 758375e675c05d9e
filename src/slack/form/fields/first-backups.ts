import { getSelectedValues } from '../../modals/view-state.ts';
import { formatFirstBackupTenants } from '../../text/backups.ts';
import { buildCheckbox } from '../../text/blocks.ts';
import { type FormField, needsFirstBackups, toRequestPreview } from '../model.ts';

const BLOCK_ID = 'first-backups';

/** The checkbox that lets Moveout start first backups. Changing it updates the numbers at the top of the form. */
export const FIRST_BACKUPS_FIELD: FormField = {
  id: BLOCK_ID,
  isVisible: needsFirstBackups,
  render: (form) => {
    const { startsFirstBackups = true } = form.values;
    const hint = 'Schedules run only after this backup. It adds load.';
    const field = { id: BLOCK_ID, label: 'First backups', hint, optional: true };
    const text = `Start a full backup of ${formatFirstBackupTenants(toRequestPreview(form).spec)}`;
    return [{ ...buildCheckbox(field, text, startsFirstBackups), dispatch_action: true }];
  },
  parse: (state) => ({ startsFirstBackups: getSelectedValues(state, BLOCK_ID).length > 0 }),
};
