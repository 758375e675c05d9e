/** Keeps the state of open modals on the server, so that a submission cannot forge what it confirms. */
import type { ModalView } from '@slack/types';
import type { FormDraft, FormModel } from '../form/model.ts';
import type { ViewState } from './view-state.ts';

/** The state behind a confirmation modal: who may submit it, and what submitting does. */
export interface ConfirmationSession {
  readonly userId: string;
  /** Resolves to `undefined`, which closes the modal, only after the decision has been stored. */
  onSubmit(state: ViewState): Promise<ModalResponse | undefined>;
}

interface SubmissionState {
  /** Set while a submission is being checked. Its inputs stay on screen, but changing them has no effect. */
  readonly isSubmitting?: true;
}

/** The state behind an open modal: a request form or a confirmation. */
type ModalSession = SubmissionState &
  (
    | ({ readonly kind: 'draft' } & FormDraft)
    | ({ readonly kind: 'form' } & FormModel)
    | ({ readonly kind: 'confirmation' } & ConfirmationSession)
  );

/** A modal's view and session. Without `session`, the modal keeps its previous one. */
export interface RenderedModal {
  readonly view: ModalView;
  readonly session?: ModalSession;
}

/** The response to a submission that did not succeed. Without `view` or `errors`, only `text` is shown. */
export interface ModalResponse extends Partial<RenderedModal> {
  /**
   * Replaces the title, which never scrolls out of view, while `text` accompanies the inputs. At most 24 characters.
   */
  readonly title?: string;
  /** The reason in mrkdwn. It appears in the modal, or in a private message if the user has closed the modal. */
  readonly text: string;
  /**
   * Error messages by block ID, in plain text. They keep the inputs on screen. If they come too late for the ack,
   * `text` is shown.
   */
  readonly errors?: Readonly<Record<string, string>> | undefined;
}

/** Slack does not report a closed browser, so sessions expire. */
const SESSION_TTL_MS = 3_600_000;

/** The sessions of open modals, by Slack view ID. They are lost on restart. */
export interface ModalSessionStore {
  /** Returns `undefined` if the modal was closed, has expired, or was opened before a restart. */
  get(viewId: string): ModalSession | undefined;
  /** Stores a session for one hour, replacing the modal's previous session. */
  set(viewId: string, session: ModalSession): void;
  delete(viewId: string): void;
}

export function createModalSessionStore(): ModalSessionStore {
  const entries = new Map<string, { readonly session: ModalSession; readonly expiry: NodeJS.Timeout }>();

  function release(viewId: string): void {
    clearTimeout(entries.get(viewId)?.expiry);
    entries.delete(viewId);
  }

  return {
    get: (viewId) => entries.get(viewId)?.session,
    set(viewId, session) {
      release(viewId);
      const expiry = setTimeout(() => release(viewId), SESSION_TTL_MS).unref();
      entries.set(viewId, { session, expiry });
    },
    delete: release,
  };
}
