import type { JsonObject, StateValues } from '../shared/protocol.ts';
import { generateId, type TimestampGenerator } from './ids.ts';

/** A user's open modal or Home tab. */
export interface StoredView {
  readonly id: string;
  readonly owner: string;
  /** Changes with every update. */
  readonly hash: string;
  /** The view that the bot sent, with missing IDs filled in. */
  readonly body: JsonObject;
  readonly state: StateValues;
}

type ViewKind = 'modal' | 'home';

/** Each user's open modal and Home tab. Slack can stack three modals, but the simulator supports only one. */
export class ViewStore {
  readonly #byKind = { modal: new Map<string, StoredView>(), home: new Map<string, StoredView>() };
  readonly #timestamps: TimestampGenerator;
  readonly #onChange: () => void;

  /** @param onChange Called after every change that is visible in the UI. */
  constructor(timestamps: TimestampGenerator, onChange: () => void) {
    this.#timestamps = timestamps;
    this.#onChange = onChange;
  }

  findByUser(userId: string, kind: ViewKind): StoredView | undefined {
    return this.#byKind[kind].get(userId);
  }

  find(id: string): StoredView | undefined {
    const views = [...this.#byKind.modal.values(), ...this.#byKind.home.values()];
    return views.find((view) => view.id === id);
  }

  open(owner: string, body: JsonObject, state: StateValues): StoredView {
    return this.update({ id: `V${generateId()}`, owner, hash: '', body, state }, body, state);
  }

  /** Replaces a view's content. The view keeps its ID and gets a new hash. */
  update(view: StoredView, body: JsonObject, state: StateValues): StoredView {
    const hash = `${this.#timestamps.next()}.${generateId(8)}`;
    const updated = this.saveState({ ...view, body, hash }, state);
    this.#onChange();
    return updated;
  }

  /** Saves the user's input without changing the hash or notifying the UI. */
  saveState(view: StoredView, state: StateValues): StoredView {
    const updated = { ...view, state };
    this.#byKind[view.body.type === 'home' ? 'home' : 'modal'].set(view.owner, updated);
    return updated;
  }

  /** Closes a modal, unless another one has replaced it. */
  close({ owner, id }: StoredView): void {
    if (this.findByUser(owner, 'modal')?.id === id) this.#byKind.modal.delete(owner);
    this.#onChange();
  }
}
