/** What all Slack code shares: the type Bot, and its open requests. */
import type { ModalView } from '@slack/types';
import type { Log } from '../monitoring/log.ts';
import { hasEnded, type MoveRequest } from '../request/request.ts';
import type { Roster } from '../request/who-may.ts';
import type { World } from '../run/world.ts';
import type { SlackClients } from './connection/clients.ts';
import type { Filling } from './form/form.ts';
import type { ViewState } from './form/view-state.ts';

/** One check of `/moveout doctor`. If something is wrong, `look` throws a sentence that says what to do. */
export interface Checkup {
  readonly about: string;
  /** It names places of data and OCPs, which only members of the channel may know. */
  readonly isForMembers?: true;
  /** A hint for the person; undefined when all is well. */
  look(): Promise<string | undefined>;
}

/** What a modal of one person asks. */
export interface Question {
  readonly person: string;
  /** Resolves to undefined only after the decision is stored: then people see it as accepted. */
  answer(state: ViewState): Promise<Outcome | undefined>;
}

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

export interface Bot {
  readonly world: World;
  readonly clients: SlackClients;
  readonly log: Log;
  readonly channel: string;
  readonly approvals: number;
  /** MOVEOUT_APPROVERS. Its groups are asked when the requester names nobody. */
  readonly approvers?: Roster | undefined;
  readonly checkups: readonly Checkup[];
  cardLink(id: string): Promise<string | undefined>;
  /** What is asked in modals, by view id. Lost at a restart. */
  readonly openViews: Map<string, OpenView>;
  /** How often somebody typed a wrong password lately, by person. */
  readonly wrongPasswords: Map<string, number>;
}

export async function openRequestsOf({ world }: Bot): Promise<MoveRequest[]> {
  return (await world.store.active()).map(({ request }) => request).filter((request) => !hasEnded(request));
}
