import type { FunctionComponent } from 'preact';
import { useId, useState } from 'preact/hooks';
import { filterObjects, isObject } from '../shared/json.ts';
import type { JsonObject } from '../shared/protocol.ts';
import { buildStateValues, listOptions } from '../shared/state-values.ts';
import { rememberApprovalThread } from './approval-thread.ts';
import { ConfirmDialog } from './dialog.tsx';
import { SlackText, toPlainText } from './mrkdwn.tsx';
import { usePage } from './state.ts';
import type { BlockSurface } from './surface.ts';

interface FieldAttributes {
  readonly id?: string;
  readonly 'aria-describedby'?: string;
  readonly 'aria-invalid'?: boolean;
  readonly 'aria-busy'?: boolean;
}

interface BlockElementProps {
  readonly surface: BlockSurface;
  readonly block: JsonObject;
  readonly definition: JsonObject;
  readonly attributes?: FieldAttributes;
}

interface ControlProps {
  readonly definition: JsonObject;
  readonly state: JsonObject;
  readonly attributes: FieldAttributes;
  /** Reports a click, or a new value. */
  readonly onAction: (state?: JsonObject) => void;
}

const CONTROLS: Readonly<Record<string, FunctionComponent<ControlProps>>> = {
  button: Button,
  overflow: Overflow,
  static_select: Select,
  multi_static_select: Choices,
  multi_users_select: Choices,
  checkboxes: Choices,
  radio_buttons: Choices,
  plain_text_input: TextInput,
  datetimepicker: DateTimePicker,
};

/** An interactive element. It saves its value, and sends its action to the bot after any confirmation. */
export function BlockElement({ surface, block, definition, attributes }: BlockElementProps) {
  const page = usePage();
  const { me } = page.workspace;
  const [isBusy, setBusy] = useState(false);
  const [pending, setPending] = useState<{ confirm: JsonObject; click: object }>();
  const { type, confirm } = definition;
  const blockId = String(block.block_id);
  const actionId = String(definition.action_id);
  // Text is never dispatched while typing: it may be a secret, which must be sent only on submit.
  const dispatches =
    type !== 'plain_text_input' && (block.type !== 'input' || block.dispatch_action === true);

  const dispatch = async (click: object) => {
    setBusy(true);
    rememberApprovalThread(definition, page);
    await surface.send('click', click);
    setBusy(false);
  };
  const handleAction = (state?: JsonObject) => {
    const values = buildStateValues(
      surface.blocks,
      { [blockId]: { [actionId]: state ?? {} } },
      surface.values,
    );
    surface.setValues(values);
    if (!dispatches || isBusy) return;
    const click = {
      as: me.id,
      container: surface.container,
      block_id: blockId,
      action_id: actionId,
      state,
      values,
    };
    if (isObject(confirm)) setPending({ confirm, click });
    else void dispatch(click);
  };
  const handleAnswer = (isConfirmed: boolean) => {
    setPending(undefined);
    if (pending && isConfirmed) void dispatch(pending.click);
  };

  const Control = CONTROLS[String(type)];
  if (!Control) return <p class="unsupported">unsupported: {type}</p>;
  return (
    <>
      <Control
        definition={definition}
        state={surface.values[blockId]?.[actionId] ?? {}}
        attributes={{ ...attributes, ...(isBusy && { 'aria-busy': true }) }}
        onAction={handleAction}
      />
      {pending && <ConfirmDialog confirm={pending.confirm} onAnswer={handleAnswer} />}
    </>
  );
}

/** Whether an element consists of several inputs and therefore needs a legend instead of a label. */
export function isInputGroup({ type }: JsonObject): boolean {
  return ['checkboxes', 'radio_buttons', 'multi_static_select', 'multi_users_select'].includes(String(type));
}

function Button({ definition: { style, text }, attributes, onAction }: ControlProps) {
  return (
    <button type="button" class={`button ${style ?? ''}`} {...attributes} onClick={() => onAction()}>
      {toPlainText(text)}
    </button>
  );
}

function Overflow({ definition, attributes, onAction }: ControlProps) {
  const menuId = useId();
  return (
    <>
      <button type="button" class="button" aria-label="More actions" popovertarget={menuId} {...attributes}>
        ⋯
      </button>
      <div id={menuId} class="menu" popover="auto">
        {filterObjects(definition.options).map((option) => (
          <button
            key={option.value}
            type="button"
            popovertarget={menuId}
            onClick={() => onAction({ selected_option: option })}
          >
            {toPlainText(option.text)}
          </button>
        ))}
      </div>
    </>
  );
}

function Select({ definition, state, attributes, onAction }: ControlProps) {
  const placeholder = toPlainText(definition.placeholder);
  const select = (value: string) =>
    onAction({ selected_option: listOptions(definition).find((option) => option.value === value) ?? null });
  return (
    <select
      {...attributes}
      aria-label={placeholder || undefined}
      value={listSelectedValues(state)[0] ?? ''}
      onChange={(event) => select(event.currentTarget.value)}
    >
      <option value="">{placeholder || 'Choose'}</option>
      <Options group={definition} />
      {filterObjects(definition.option_groups).map((group) => (
        <optgroup key={toPlainText(group.label)} label={toPlainText(group.label)}>
          <Options group={group} />
        </optgroup>
      ))}
    </select>
  );
}

function Options({ group }: { group: JsonObject }) {
  return filterObjects(group.options).map(({ value, text }) => (
    <option key={value} value={String(value)}>
      {toPlainText(text)}
    </option>
  ));
}

/** Radio buttons or checkboxes. A multi-select folds its checkboxes under a summary of the selection. */
function Choices({ definition, state, attributes, onAction }: ControlProps) {
  const { users } = usePage().workspace;
  const name = useId();
  const isUserSelect = definition.type === 'multi_users_select';
  const isRadio = definition.type === 'radio_buttons';
  const kind = isRadio ? { type: 'radio' as const } : { type: 'checkbox' as const };
  const options: JsonObject[] = isUserSelect
    ? users.map(({ id, real_name: text }) => ({ value: id, text: { text } }))
    : listOptions(definition);
  // Slack reports options in the order in which they were selected.
  const selected = listSelectedValues(state).flatMap((value) =>
    options.filter((option) => option.value === value),
  );
  const toggle = (option: JsonObject) => {
    if (isRadio) return onAction({ selected_option: option });
    const next = selected.includes(option)
      ? selected.filter((other) => other !== option)
      : [...selected, option];
    onAction(
      isUserSelect ? { selected_users: next.map(({ value }) => String(value)) } : { selected_options: next },
    );
  };
  const choices = (
    <div class="choices">
      {options.map((option, index) => (
        <label key={option.value}>
          <input
            {...kind}
            {...(index === 0 && attributes)}
            name={name}
            value={String(option.value)}
            checked={selected.includes(option)}
            onChange={() => toggle(option)}
          />
          <span>
            <SlackText text={option.text} />
            {option.description && (
              <small>
                <SlackText text={option.description} />
              </small>
            )}
          </span>
        </label>
      ))}
    </div>
  );
  if (!String(definition.type).startsWith('multi_')) return choices;
  const summary = selected.map(({ text }) => toPlainText(text)).join(', ');
  return (
    <details class="picker">
      <summary>{summary || toPlainText(definition.placeholder) || 'Choose'}</summary>
      {choices}
    </details>
  );
}

/** Lists the values of the selected options, or the IDs of the selected users. */
function listSelectedValues({
  selected_option: option,
  selected_options: options,
  selected_users: users,
}: JsonObject): string[] {
  if (Array.isArray(users)) return users.map(String);
  return [...filterObjects([option ?? null]), ...filterObjects(options)].map(({ value }) => String(value));
}

function TextInput({ definition, state, attributes, onAction }: ControlProps) {
  const props = {
    ...attributes,
    autocomplete: 'off',
    placeholder: toPlainText(definition.placeholder),
    value: String(state.value ?? ''),
    onInput: (event: { currentTarget: { value: string } }) => onAction({ value: event.currentTarget.value }),
  };
  return definition.multiline === true ? <textarea {...props} /> : <input {...props} />;
}

/** Shows local time and reports seconds since the epoch. It is uncontrolled, because a half-typed date has no value. */
function DateTimePicker({ state, attributes, onAction }: ControlProps) {
  const [initial] = useState(state.selected_date_time);
  const pick = (value: string) =>
    onAction({ selected_date_time: value === '' ? null : Math.floor(Date.parse(value) / 1_000) });
  return (
    <input
      type="datetime-local"
      {...attributes}
      defaultValue={typeof initial === 'number' ? toLocalTime(initial * 1_000) : ''}
      onChange={(event) => pick(event.currentTarget.value)}
    />
  );
}

function toLocalTime(epochMs: number): string {
  const offsetMs = new Date(epochMs).getTimezoneOffset() * 60_000;
  return new Date(epochMs - offsetMs).toISOString().slice(0, 16);
}
