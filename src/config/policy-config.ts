/** The settings that rule who may do what, and when. */
import { z } from 'zod';
import type { Allowlist } from '../domain/actions/permissions.ts';
import { type Calendar, parseFreeze, parseOffPeak, validateTimezone } from '../domain/schedule/calendar.ts';
import { createIntegerSchema, createPatternSchema } from './env.ts';

const INVALID_CHANNEL = 'must be the id of a channel such as C0123456789, not its name';
const INVALID_USER_LIST = 'must list Slack ids of people, such as U0123456789, with commas';
const INVALID_ALLOWLIST =
  'must list Slack ids of people (U0123456789) and user groups (S0123456789), with commas';
const INVALID_DURATION = 'must be a duration from 10s to 30d, such as 24h, 90m or 2d';
const MS_PER_UNIT: Readonly<Record<string, number>> = { s: 1_000, m: 60_000, h: 3_600_000, d: 86_400_000 };

const durationSchema = createPatternSchema(/^\d{1,8}[smhd]$/, INVALID_DURATION)
  .transform((text) => Number(text.slice(0, -1)) * (MS_PER_UNIT[text.slice(-1)] ?? 0))
  .refine((ms) => ms >= 10_000 && ms <= 2_592_000_000, INVALID_DURATION);

function createIdListSchema(kinds: string, fault: string) {
  const pattern = new RegExp(`^([${kinds}][A-Z0-9]+([\\s,]+|$))+$`);
  return createPatternSchema(pattern, fault).transform((text) => [...new Set(text.match(/\w+/g))]);
}

const allowlistSchema = createIdListSchema('UWS', INVALID_ALLOWLIST).transform(
  (ids): Allowlist => ({
    people: ids.filter((id) => !id.startsWith('S')),
    groups: ids.filter((id) => id.startsWith('S')),
  }),
);

function createValidatedSchema(whatIsWrong: (text: string) => string | undefined) {
  const error = ({ input }: { readonly input: unknown }) => `is wrong: ${whatIsWrong(String(input))}`;
  return z.string().refine((text) => whatIsWrong(text) === undefined, { error });
}

function getParseError(read: object): string | undefined {
  return 'fault' in read ? String(read.fault) : undefined;
}

export const policyEnvSchema = z.object({
  MOVEOUT_CHANNEL: createPatternSchema(/^[CG][A-Z0-9]+$/, INVALID_CHANNEL).optional(),
  MOVEOUT_REQUESTERS: allowlistSchema.optional(),
  MOVEOUT_APPROVERS: allowlistSchema.optional(),
  MOVEOUT_ADMINS: createIdListSchema('UW', INVALID_USER_LIST).default([]),
  MOVEOUT_APPROVALS: createIntegerSchema(1, 20).default(1),
  MOVEOUT_APPROVAL_TTL: durationSchema.default(86_400_000),
  MOVEOUT_TIMEZONE: createValidatedSchema(validateTimezone).default('UTC'),
  MOVEOUT_OFF_PEAK: createValidatedSchema((text) => getParseError(parseOffPeak(text))).optional(),
  MOVEOUT_FREEZE: createValidatedSchema((text) => getParseError(parseFreeze(text, 'UTC'))).optional(),
});

export function toCalendar(read: z.infer<typeof policyEnvSchema>): Calendar {
  const { MOVEOUT_TIMEZONE: timezone, MOVEOUT_OFF_PEAK: hours = '', MOVEOUT_FREEZE: dates = '' } = read;
  const [offPeak, freeze] = [parseOffPeak(hours), parseFreeze(dates, timezone)];
  // Only an unset value is a fault here: readConfig has refused all wrong ones.
  return {
    timezone,
    offPeak: 'fault' in offPeak ? undefined : offPeak,
    freeze: 'fault' in freeze ? [] : freeze,
  };
}
