/** The settings that control who may request and approve migrations, and when they may run. */
import { uniq } from 'es-toolkit';
import * as z from 'zod';
import { splitUsersAndGroups } from '../domain/actions/permissions.ts';
import { type Calendar, isValidTimezone, parseFreeze, parseOffPeak } from '../domain/schedule/calendar.ts';
import { createIntegerSchema, createPatternSchema, type Environment } from './env.ts';

const INVALID_CHANNEL =
  'must be a channel ID such as C0123456789, not a channel name. Slack shows the ID at the bottom of the channel details';
const INVALID_ALLOWLIST =
  'must be a comma-separated list of Slack member IDs (U0123456789) or user group IDs (S0123456789), not names. To find a member ID, open the Slack profile and select "Copy member ID" from its menu';
const INVALID_DURATION = 'must be a duration from 10s to 30d, such as 24h, 90m or 2d';
const MS_PER_UNIT: Readonly<Record<string, number>> = { s: 1_000, m: 60_000, h: 3_600_000, d: 86_400_000 };

const durationSchema = createPatternSchema(/^\d{1,8}[smhd]$/, INVALID_DURATION)
  .transform((text) => Number(text.slice(0, -1)) * (MS_PER_UNIT[text.slice(-1)] ?? 0))
  .refine((ms) => ms >= 10_000 && ms <= 30 * 86_400_000, INVALID_DURATION);

const idListSchema = createPatternSchema(/^([UWS][A-Z0-9]+([\s,]+|$))+$/, INVALID_ALLOWLIST).transform(
  (text) => uniq(text.match(/\w+/g) ?? []),
);
const allowlistSchema = idListSchema.transform(splitUsersAndGroups);

/** Creates a schema from a function that describes what is wrong with a value, or returns undefined if it is valid. */
function createValidatedSchema(findProblem: (text: string) => string | undefined) {
  const error = ({ input }: { readonly input: unknown }) => `is invalid: ${findProblem(String(input))}`;
  return z.string().refine((text) => findProblem(text) === undefined, { error });
}

function validateTimezone(zone: string): string | undefined {
  return isValidTimezone(zone)
    ? undefined
    : `"${zone}" is not a known time zone. Use UTC, or an area and city such as Asia/Shanghai.`;
}

function validateOffPeak(text: string): string | undefined {
  const result = parseOffPeak(text);
  if (result.kind === 'valid') return undefined;
  return `"${result.entry}" is not a list of days and one time window, such as Mon-Fri 22:00-06:00.`;
}

function validateFreeze(text: string): string | undefined {
  const result = parseFreeze(text, 'UTC');
  if (result.kind === 'valid') return undefined;
  return `"${result.entry}" is not a date or a date range, such as 2026-12-24..2027-01-02.`;
}

export const policyEnvSchema = z.object({
  MOVEOUT_CHANNEL: createPatternSchema(/^[CG][A-Z0-9]+$/, INVALID_CHANNEL).optional(),
  MOVEOUT_REQUESTERS: allowlistSchema.optional(),
  MOVEOUT_APPROVERS: allowlistSchema.optional(),
  MOVEOUT_ADMINS: idListSchema.optional(),
  MOVEOUT_APPROVALS: createIntegerSchema(1, 20).default(1),
  MOVEOUT_APPROVAL_TTL: durationSchema.default(86_400_000),
  MOVEOUT_TIMEZONE: createValidatedSchema(validateTimezone).default('UTC'),
  MOVEOUT_OFF_PEAK: createValidatedSchema(validateOffPeak).optional(),
  MOVEOUT_FREEZE: createValidatedSchema(validateFreeze).optional(),
});

/** Checks that enough users can approve. Admins do not count, because that role does not allow approving. */
export function findApprovalIssues(env: Environment): string[] {
  const { data } = policyEnvSchema.pick({ MOVEOUT_APPROVALS: true, MOVEOUT_APPROVERS: true }).safeParse(env);
  if (data?.MOVEOUT_APPROVERS === undefined) return [];

  // The size of a user group is unknown here, so any group may be large enough.
  const { users, groups } = data.MOVEOUT_APPROVERS;
  if (groups.length > 0 || users.length >= data.MOVEOUT_APPROVALS) return [];
  return [
    `MOVEOUT_APPROVALS is ${data.MOVEOUT_APPROVALS}, but MOVEOUT_APPROVERS lists only ${users.length}, so no request could be approved. Add approvers, or require fewer approvals.`,
  ];
}

/** Warns if hours or dates are in UTC only by default. `env` has no empty values. */
export function findTimezoneWarnings(env: Environment): string[] {
  const names = ['MOVEOUT_OFF_PEAK', 'MOVEOUT_FREEZE'].filter((name) => name in env);
  if (names.length === 0 || 'MOVEOUT_TIMEZONE' in env) return [];
  return [
    `MOVEOUT_TIMEZONE is not set, so Moveout reads ${names.join(' and ')} in UTC. Set it to your time zone, such as Asia/Shanghai, or to UTC.`,
  ];
}

export function toCalendar(settings: z.infer<typeof policyEnvSchema>): Calendar {
  const { MOVEOUT_TIMEZONE: timezone, MOVEOUT_OFF_PEAK: hours = '', MOVEOUT_FREEZE: dates = '' } = settings;
  const [offPeak, freeze] = [parseOffPeak(hours), parseFreeze(dates, timezone)];
  // The schema has already rejected invalid values, so a parse failure here means that the setting is unset.
  return {
    timezone,
    offPeak: offPeak.kind === 'valid' ? offPeak.entries : undefined,
    freeze: freeze.kind === 'valid' ? freeze.entries : [],
  };
}
