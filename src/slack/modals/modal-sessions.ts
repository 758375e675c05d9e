/** Remembers what each open modal asks, so that a submission is never trusted to say so itself. */
import type { ModalView } from '@slack/types';
import type { FormDraft } from '../form/model.ts';
import type { ViewState } from './view-state.ts';

/** What a modal of one person asks. */
export interface ConfirmationSession {
  readonly userId: string;
  /** Resolves to undefined only after the decision is stored: then people see it as accepted. */
  onSubmit(state: ViewState): Promise<ModalResponse | undefined>;
}

/** The state behind an open modal: a request form or a confirmation. */
type ModalSession = FormDraft | ConfirmationSession;

/** A modal, and what Moveout remembers of it; if that is absent, what it remembered before. */
export interface RenderedModal {
  readonly view: ModalView;
  readonly session?: ModalSession;
}

/** What a person gets when a submitted modal cannot just close. If there is no view, only the text is shown. */
export interface ModalResponse extends Partial<RenderedModal> {
  /** In mrkdwn. A person who has closed the modal gets it as a message. */
  readonly text: string;
  /** Errors by field. Slack shows them in the open modal, so nothing that was typed is lost. */
  readonly errors?: Readonly<Record<string, string>> | undefined;
}

/** A session may hold passwords, and Slack does not report a closed browser, so sessions expire. */
const SESSION_TTL_MS = 3_600_000;

/** The sessions of open modals, by Slack view ID. They are lost on restart. */
export interface ModalSessionStore {
  /** Returns `undefined` if the modal was closed, has expired, or was opened before a restart. */
  get(viewId: string): ModalSession | undefined;
  /** Stores a session for one hour, replacing the modal's previous session. */
  set(viewId: string, session: ModalSession): void;
  delete(viewId: string): void;
}

/** Creates an empty {@link ModalSessionStore}. */
export function createModalSessionStore(): ModalSessionStore {
  const sessions = new Map<string, ModalSession>();
  return {
    get: (viewId) => sessions.get(viewId),
    set(viewId, session) {
      sessions.set(viewId, session);
      // The reference is weak so that the timer does not retain the passwords of a closed form.
      const reference = new WeakRef(session);
      setTimeout(() => {
        if (sessions.get(viewId) === reference.deref()) sessions.delete(viewId);
      }, SESSION_TTL_MS).unref();
    },
    delete: (viewId) => void sessions.delete(viewId),
  };
}
