import { parse } from 'yaml';
import * as z from 'zod';

const manifestSchema = z.looseObject({
  display_information: z.looseObject({ name: z.string() }),
  features: z
    .looseObject({
      bot_user: z.looseObject({ display_name: z.string() }).optional(),
      app_home: z.looseObject({ home_tab_enabled: z.boolean().optional() }).optional(),
      slash_commands: z.array(z.looseObject({ command: z.string().startsWith('/') })).optional(),
    })
    .optional(),
  oauth_config: z.looseObject({ scopes: z.looseObject({ bot: z.array(z.string()) }) }),
  settings: z
    .looseObject({
      interactivity: z.looseObject({ is_enabled: z.boolean() }).optional(),
      socket_mode_enabled: z.boolean().optional(),
      event_subscriptions: z.looseObject({ bot_events: z.array(z.string()).optional() }).optional(),
    })
    .optional(),
});

/** The permissions and features that an app manifest enables. */
export interface AppManifest {
  readonly appName: string;
  readonly scopes: readonly string[];
  readonly commands: readonly string[];
  readonly interactivity: boolean;
  readonly socketMode: boolean;
  readonly homeTab: boolean;
  /** The event types that the bot subscribes to. */
  readonly events: readonly string[];
}

/**
 * Parses the YAML text of an app manifest.
 *
 * @throws If the manifest is invalid. The message names the offending field.
 */
export function parseAppManifest(text: string): AppManifest {
  const parsed = manifestSchema.safeParse(parse(text));
  if (!parsed.success) {
    throw new Error(`Invalid app manifest: ${z.prettifyError(parsed.error)}`);
  }
  const { features, oauth_config, settings, display_information } = parsed.data;
  return {
    appName: display_information.name,
    scopes: oauth_config.scopes.bot,
    commands: (features?.slash_commands ?? []).map(({ command }) => command),
    interactivity: settings?.interactivity?.is_enabled ?? false,
    socketMode: settings?.socket_mode_enabled ?? false,
    homeTab: features?.app_home?.home_tab_enabled ?? false,
    events: settings?.event_subscriptions?.bot_events ?? [],
  };
}
