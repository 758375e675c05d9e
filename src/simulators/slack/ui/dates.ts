/** Renders Slack's date tokens, such as `{date_short_pretty}` and `{ago}`, in the browser's time zone. */
import { createElement } from './dom.ts';

const DAY_MS = 86_400_000;
const TOKEN = /\{(\w+?)(_pretty)?\}/g;
const UNITS = [
  ['day', DAY_MS],
  ['hour', 3_600_000],
  ['minute', 60_000],
] as const;

const FORMATTERS: Readonly<Record<string, (date: Date) => string>> = {
  // Swedish dates have the form 2026-11-02.
  date_num: (date) => date.toLocaleDateString('sv'),
  date: (date) => date.toLocaleDateString(undefined, { dateStyle: 'long' }),
  date_short: (date) => date.toLocaleDateString(undefined, { dateStyle: 'medium' }),
  date_long: (date) => date.toLocaleDateString(undefined, { dateStyle: 'full' }),
  time: (date) => date.toLocaleTimeString(undefined, { timeStyle: 'short' }),
  time_secs: (date) => date.toLocaleTimeString(undefined, { timeStyle: 'medium' }),
  ago: formatAgo,
};

/** Whether every token in the format is known. */
export function isDateFormat(format: string): boolean {
  return [...format.matchAll(TOKEN)].every(([, name = '']) => Object.hasOwn(FORMATTERS, name));
}

/** Renders a time that {@link refreshDates} keeps current. */
export function renderDate(epochSeconds: number, format: string): HTMLElement {
  const date = new Date(epochSeconds * 1_000);
  const attributes = { datetime: date.toISOString(), title: date.toLocaleString(), 'data-format': format };
  return createElement('time', { attributes }, formatDate(date, format));
}

/** Updates the page's relative times, which change without an edit. */
export function refreshDates(): void {
  for (const time of document.querySelectorAll('time')) {
    const label = formatDate(new Date(time.dateTime), time.dataset.format ?? '');
    if (time.textContent !== label) time.textContent = label;
  }
}

function formatDate(date: Date, format: string): string {
  const getMidnight = (time: Date): number => new Date(time).setHours(0, 0, 0, 0);
  const days = Math.round((getMidnight(date) - getMidnight(new Date())) / DAY_MS);
  const relativeDay = { [-1]: 'yesterday', 0: 'today', 1: 'tomorrow' }[days];
  return format.replace(
    TOKEN,
    (token, name: string, pretty?: string) => (pretty && relativeDay) ?? FORMATTERS[name]?.(date) ?? token,
  );
}

function formatAgo(date: Date): string {
  const offsetMs = date.getTime() - Date.now();
  for (const [unit, unitMs] of UNITS)
    if (Math.abs(offsetMs) >= unitMs)
      return new Intl.RelativeTimeFormat('en-US').format(Math.trunc(offsetMs / unitMs), unit);
  return 'just now';
}
