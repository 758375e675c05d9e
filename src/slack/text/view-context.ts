import type { RequestSpec } from '../../domain/request/events.ts';
import type { RequestStatus } from '../../domain/status/status.ts';

/** What a view needs to format times and links. */
export interface ViewContext {
  readonly now: Date;
  /** An IANA name, such as `Asia/Shanghai`. */
  readonly timezone: string;
  /** Gives every time its full date and no age, for text that is read much later. */
  readonly hasFullDates?: boolean;
  /** The URL of each console's start page, by OCP name. An OCP without one is named, but not linked. */
  readonly consoles?: Readonly<Record<string, string | undefined>>;
}

/** Everything that a view of one request renders from. */
export interface RequestView extends ViewContext {
  readonly spec: RequestSpec;
  readonly status: RequestStatus;
}

/** Returns a view that shows only the follow-ups of the clusters whose keys match. */
export function filterFollowUps<View extends RequestView>(
  view: View,
  isShown: (key: string) => boolean,
): View {
  const followUps = view.status.followUps.filter(({ cluster }) => cluster !== undefined && isShown(cluster));
  return { ...view, status: { ...view.status, followUps } };
}
