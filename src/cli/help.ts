/** The text that `--help` prints after the usage of a command, and other usage hints. */

export const PROGRAM_HELP = `
Settings are environment variables, which .env.example and docs/configuration.md
describe. A .env file is loaded only if you pass --env .env.`;

export const UNLOADED_ENV_HINT = 'The .env file in this directory was not loaded. To use it, add --env .env.';

export const START_HELP = `
With SLACK_BOT_TOKEN and SLACK_APP_TOKEN, Moveout connects to your Slack
workspace. Without them, it runs with a Slack simulator and prints its address.
.env.example and docs/configuration.md describe all settings.`;

export const VERIFY_HELP = `
Without --sign, this only reads, so it is safe while Moveout is running.

Environment variables:
  MOVEOUT_DATA_DIR      the data directory (default: ./data)
  MOVEOUT_DATABASE_URL  the database, if Moveout uses one instead of a directory
  MOVEOUT_KEY           the signing key; without it, signatures are not checked
  MOVEOUT_KEY_FILE      a file that holds that key instead
  SLACK_BOT_TOKEN       lets --sign re-encrypt passwords stored before the key

Exit codes:
  0  every record is intact
  1  at least one record is damaged or has no valid signature
  2  the check could not run, for example because there is no data, or because
     a backup is signed and no key is set

Examples:
  moveout verify moveout.backup --env .env
  moveout verify --env .env --sign`;

export const INSTALLATION_ONLY_HINT = `This command is for an installation with real OCPs, not for the demo or for
practice mode. If you have such an installation, pass its settings with --env.`;

export const BACKUP_HELP = `
${INSTALLATION_ONLY_HINT}

The file holds the requests and their encrypted secrets, from the configured
directory or database. It holds neither the settings nor the key.

Exit codes:
  0  the backup was made
  1  the backup was made, but has unusable records, which are named
  2  no backup was made

Example:
  moveout backup moveout.backup --env .env`;

export const RESTORE_HELP = `
${INSTALLATION_ONLY_HINT}

A restore is the last resort: requests and decisions made after the backup are
lost, although their clusters may have moved. First read "Restoring a backup" in
docs/operations.md.

This checks the whole file, saves the current data as a new backup beside it,
and names the requests that are lost or set back. It then replaces the data in
the configured directory or database.

At its next start, Moveout pauses every approved request that has migrations
left to start, because it may have been canceled after the backup. A migration
that was in progress at the backup continues, even if it was stopped since.

Exit codes:
  0  the backup was restored
  1  the backup was restored with --force, and has unusable records
  2  the restore was refused or did not finish

Example:
  moveout restore moveout.backup --env .env`;

export const SIMULATE_OCP_HELP = `
OCP hz manages example clusters, and OCP sh can take them over. The settings
that connect Moveout to both are printed to standard output.

Environment variables:
  OCP_HOST             the address to listen on (default: 127.0.0.1)
  OCP_PORT             the port of hz; sh uses the next one (default: 8080)
  OCP_USERNAME         the username to accept (default: admin)
  OCP_PASSWORD         the password to accept (default: a new one at each start)
  OCP_DATA_DIR         a directory that keeps the state across restarts
  MOVEOUT_INVENTORY    a YAML or JSON file with your own clusters (see docs/tutorial.md)
  MOVEOUT_OCP_PACE_MS  how long each subtask takes (default: 1000)

Exit codes:
  0  stopped with Ctrl+C or SIGTERM
  1  the servers could not start
  2  the arguments or the --env file are invalid, or an internal error occurred`;

export const INVENTORY_OPTION_HINT =
  '--inventory is only for npm run demo. Set a variable instead, as in: MOVEOUT_INVENTORY=mine.yaml npm start';
