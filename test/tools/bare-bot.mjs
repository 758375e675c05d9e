/** A minimal Bolt app that responds to `/moveout help`. It is the benchmark's baseline. */
import { App, LogLevel } from '@slack/bolt';

const { SLACK_BOT_TOKEN: token, SLACK_APP_TOKEN: appToken, SLACK_API_URL: slackApiUrl } = process.env;
const app = new App({
  token,
  appToken,
  socketMode: true,
  logLevel: LogLevel.ERROR,
  clientOptions: { slackApiUrl },
});
app.command('/moveout', async ({ ack, respond }) => {
  await ack();
  await respond({ text: 'Help.', response_type: 'ephemeral' });
});

await app.start();
process.stdout.write('"message":"ready"\n');
process.on('SIGTERM', () => process.exit(0));
