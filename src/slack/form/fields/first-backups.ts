import { getSelectedValues } from '../../modals/view-state.ts';
import { FIRST_BACKUP_LOAD } from '../../text/backups.ts';
import { buildCheckbox } from '../../text/blocks.ts';
import { type FormField, needsFirstBackups } from '../model.ts';

const BLOCK_ID = 'first-backups';

/** The checkbox that lets Moveout start first backups. Changing it updates the numbers at the top of the form. */
export const FIRST_BACKUPS_FIELD: FormField = {
  id: BLOCK_ID,
  isVisible: needsFirstBackups,
  render: ({ values: { target, startsFirstBackups = true } }) => {
    const hint = `${FIRST_BACKUP_LOAD} If you uncheck this, each tenant's backups are off until someone starts its first backup in OCP ${target}.`;
    const field = { id: BLOCK_ID, label: 'First backups', hint, optional: true };
    const text = 'Start the first backups right after each takeover';
    return [{ ...buildCheckbox(field, text, startsFirstBackups), dispatch_action: true }];
  },
  parse: (state) => ({ startsFirstBackups: getSelectedValues(state, BLOCK_ID).length > 0 }),
};
