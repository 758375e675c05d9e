/** Remembers what each open modal asks, so that a submission is never trusted to say so itself. */
import type { ModalView } from '@slack/types';
import type { Filling } from './form/form.ts';
import type { ViewState } from './form/view-state.ts';

/** What a modal of one person asks. */
export interface Question {
  readonly person: string;
  /** Resolves to undefined only after the decision is stored: then people see it as accepted. */
  answer(state: ViewState): Promise<Outcome | undefined>;
}

/** The state behind an open modal: a request form or a confirmation. */
export type OpenView = Filling | Question;

/** A modal, and what Moveout remembers of it; if that is absent, what it remembered before. */
export interface Shown {
  readonly view: ModalView;
  readonly open?: OpenView;
}

/** What a person gets when a submitted modal cannot just close. If there is no view, only the text is shown. */
export interface Outcome extends Partial<Shown> {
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
  get(viewId: string): OpenView | undefined;
  /** Stores a session for one hour, replacing the modal's previous session. */
  set(viewId: string, session: OpenView): void;
  delete(viewId: string): void;
}

/** Creates an empty {@link ModalSessionStore}. */
export function createModalSessionStore(): ModalSessionStore {
  const sessions = new Map<string, OpenView>();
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
