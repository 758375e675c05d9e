import type { FunctionComponent } from 'preact';
import { useId, useState } from 'preact/hooks';
import { filterObjects, isObject } from '../shared/json.ts';
import type { Json, JsonObject, ViewSubmitResult } from '../shared/protocol.ts';
import { BlockElement, isInputGroup } from './elements.tsx';
import { SlackText, toPlainText } from './mrkdwn.tsx';
import type { BlockSurface } from './surface.ts';

interface BlockProps {
  readonly block: JsonObject;
  readonly surface: BlockSurface;
  readonly error: string | undefined;
}

/** Slack shows up to this many elements in a row. If there are more, the last becomes a "+ N more" button. */
const MAX_VISIBLE_ACTIONS = 6;
/** Slack does not document where it folds a section, so this is an estimate. */
const MAX_UNFOLDED_LINES = 5;

const BLOCKS: Readonly<Record<string, FunctionComponent<BlockProps>>> = {
  section: Section,
  header: ({ block }) => <h3>{toPlainText(block.text)}</h3>,
  divider: () => <hr />,
  context: ({ block }) => (
    <div class="text">
      <TextLines texts={block.elements} />
    </div>
  ),
  actions: Actions,
  input: Input,
};

/** The blocks of a message or view. `errors` is keyed by block ID. */
export function Blocks({ surface, errors }: { surface: BlockSurface; errors?: ViewSubmitResult['errors'] }) {
  return (
    <div class="blocks">
      {surface.blocks.map((block) => {
        const Block = BLOCKS[String(block.type)] ?? Unsupported;
        return (
          <div key={block.block_id} class={`block ${block.type}`}>
            <Block block={block} surface={surface} error={errors?.[String(block.block_id)]} />
          </div>
        );
      })}
    </div>
  );
}

function Unsupported({ block }: BlockProps) {
  return <p class="unsupported">unsupported: {block.type}</p>;
}

function Section({ block, surface }: BlockProps) {
  const { text, fields, accessory, expand } = block;
  const [isUnfolded, setUnfolded] = useState(false);
  const isFolded = !expand && !isUnfolded && toPlainText(text).split('\n').length > MAX_UNFOLDED_LINES;
  return (
    <div class="with-accessory">
      <div class="text">
        {text && (
          <div style={isFolded ? { maxHeight: `${MAX_UNFOLDED_LINES}lh`, overflow: 'hidden' } : {}}>
            <SlackText text={text} />
          </div>
        )}
        {isFolded && (
          <button type="button" class="link" onClick={() => setUnfolded(true)}>
            See more
          </button>
        )}
        {fields && (
          <div class="fields">
            <TextLines texts={fields} />
          </div>
        )}
      </div>
      {isObject(accessory) && (
        <BlockElement key={accessory.action_id} surface={surface} block={block} definition={accessory} />
      )}
    </div>
  );
}

function TextLines({ texts }: { texts: Json | undefined }) {
  return filterObjects(texts).map((text) => (
    <div>
      <SlackText text={text} />
    </div>
  ));
}

function Actions({ block, surface }: BlockProps) {
  const elements = filterObjects(block.elements).map((definition) => (
    <BlockElement key={definition.action_id} surface={surface} block={block} definition={definition} />
  ));
  if (elements.length <= MAX_VISIBLE_ACTIONS) return <div class="row">{elements}</div>;
  const collapsed = elements.slice(MAX_VISIBLE_ACTIONS - 1);
  return (
    <div class="row">
      {elements.slice(0, MAX_VISIBLE_ACTIONS - 1)}
      <details>
        <summary class="button">+ {collapsed.length} more</summary>
        <div class="row">{collapsed}</div>
      </details>
    </div>
  );
}

function Input({ block, surface, error }: BlockProps) {
  const id = useId();
  const definition = isObject(block.element) ? block.element : {};
  const label = `${toPlainText(block.label)}${block.optional === true ? ' (optional)' : ''}`;
  const attributes = {
    id,
    'aria-describedby': `error-${id} hint-${id}`,
    'aria-invalid': error !== undefined,
  };
  const Field = isInputGroup(definition) ? 'fieldset' : 'div';
  return (
    <Field data-field={block.block_id}>
      {Field === 'fieldset' ? <legend>{label}</legend> : <label for={id}>{label}</label>}
      <BlockElement
        key={definition.action_id}
        surface={surface}
        block={block}
        definition={definition}
        attributes={attributes}
      />
      <p class="error" id={`error-${id}`}>
        {error}
      </p>
      <p class="hint" id={`hint-${id}`}>
        {toPlainText(block.hint)}
      </p>
    </Field>
  );
}
