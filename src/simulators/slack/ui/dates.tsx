import { useLayoutEffect, useState } from 'preact/hooks';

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

/** Shows Slack's date tokens, such as `{ago}`, in the browser's time zone, and keeps them current. */
export function LiveDate({ epochSeconds, format }: { epochSeconds: number; format: string }) {
  const [, setNow] = useState(0);
  useLayoutEffect(() => {
    const timer = setInterval(() => setNow(Date.now()), 10_000);
    return () => clearInterval(timer);
  }, []);
  const date = new Date(epochSeconds * 1_000);
  return (
    <time dateTime={date.toISOString()} title={date.toLocaleString()}>
      {formatDate(date, format)}
    </time>
  );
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
  for (const [unit, unitMs] of UNITS) {
    if (Math.abs(offsetMs) >= unitMs) {
      return new Intl.RelativeTimeFormat('en-US').format(Math.trunc(offsetMs / unitMs), unit);
    }
  }
  return 'just now';
}
