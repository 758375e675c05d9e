/** Drives "Select all" and the picker that it fills. */
import { listActionIds } from './button-finder.ts';
import { BUTTONS, FIELDS } from './ids.ts';
import type { ModalDriver } from './modal-driver.ts';
import type { UserDriver } from './user-driver.ts';

/** Changes to the filled picker. A cluster is given by its key, or by its name if that is unique. */
export interface PickerEdits {
  readonly add?: readonly string[];
  readonly remove?: readonly string[];
  readonly first?: string;
}

/** Runs `/moveout status hz` and clicks Select All. Returns the filled picker. */
export async function openFilledPicker(user: UserDriver): Promise<ModalDriver> {
  const earlier = (await user.fetchMessages()).map(({ ts }) => ts);
  await user.runCommand('/moveout status hz');
  const status = await user.waitForMessage(
    'C0ONCALL',
    ({ ts, blocks }) => !earlier.includes(ts) && listActionIds(blocks).includes(BUTTONS.selectAll),
  );
  const picker = await user.openModal(/^form/, () => user.clickButton(status, BUTTONS.selectAll));
  return picker.waitForField(FIELDS.selection);
}

/** Edits a filled picker and clicks Next. The modal then loads the form, or has `errors`. */
export async function submitFilledPicker(
  picker: ModalDriver,
  { add = [], remove = [], first }: PickerEdits = {},
): Promise<ModalDriver> {
  await picker.waitForField(FIELDS.selection);
  const keys = picker.listOptionValues(FIELDS.selection);
  const findKey = (cluster: string) => keys.find((key) => key.startsWith(`${cluster}:`)) ?? cluster;
  for (const cluster of remove) await picker.uncheck(FIELDS.selection, findKey(cluster));
  for (const cluster of add) await picker.check(FIELDS.selection, findKey(cluster));
  if (first !== undefined) await picker.select(FIELDS.migrateFirst, findKey(first));
  await picker.submit();
  return picker;
}

/** Selects all eligible clusters of OCP hz, applies the edits, and returns the request form. */
export async function selectAllClusters(user: UserDriver, edits: PickerEdits = {}): Promise<ModalDriver> {
  const modal = await submitFilledPicker(await openFilledPicker(user), edits);
  if (Object.keys(modal.errors).length > 0) {
    throw new Error(`The selection was rejected: ${JSON.stringify(modal.errors)}`);
  }
  return modal.waitForField(FIELDS.phrase);
}
