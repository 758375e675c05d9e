/** The whole bot in this process: a real Bolt App against a local Slack, and a local OCP. */
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createLog } from '../../src/monitoring/log.ts';
import { DAY_MS, lastMorning } from '../../src/request/calendar.ts';
import { reasonOf } from '../../src/request/sentence.ts';
import type { Ocp } from '../../src/run/ocp-port.ts';
import { PACE, type Pace } from '../../src/run/waiting-times.ts';
import { readConfig } from '../../src/settings/config.ts';
import { type ConsoleAction, consoleActions } from '../../src/simulators/ocp/console-actions.ts';
import type { LocalOcp } from '../../src/simulators/ocp/local-ocp.ts';
import { openLocalOcps } from '../../src/simulators/ocp/local-ocps.ts';
import { type SlackSimulator, startSlackSimulator } from '../../src/simulators/slack/local-slack.ts';
import type { MessageSnapshot } from '../../src/simulators/slack/page/protocol.ts';
import { type Stop, startMoveout, stopAll } from '../../src/start/moveout.ts';
import { openOcps } from '../../src/start/open-ocps.ts';
import { keepSamples } from './block-samples.ts';
import { cardWith } from './cards.ts';
import { createFaults } from './faults.ts';
import { messageText } from './flatten-blocks.ts';
import { LocalControls } from './local-controls.ts';
import type { Modal } from './modal.ts';
import { Person } from './person.ts';
import { waitUntil } from './wait-until.ts';

export const KEY = 'Correct-Horse-7-Battery';
export const CHANNEL = 'C0ONCALL';
const QUICK = {
  ...PACE,
  follow: 20,
  watch: 100,
  secondLook: 50,
  patience: 2_000,
  surprise: 1_000,
  between: 2_000,
  shown: 500,
  steered: 200,
  card: 1_000,
  health: 50,
};

export interface SceneOptions {
  /** Settings beside the defaults, such as `MOVEOUT_APPROVALS`. */
  readonly env?: Readonly<Record<string, string>>;
  /** What an OCP does otherwise all the time. */
  readonly wrapOcp?: (ocp: Ocp) => Ocp;
  /** OCPs beside the local one. */
  readonly otherOcps?: readonly Ocp[];
  /** node-cron says when it is nine in the morning, and not the test. */
  readonly cron?: true;
  /** Times that are not to be shortened as usual. */
  readonly pace?: Partial<Pace>;
  /** The bot reaches Slack only through this HTTP proxy. */
  readonly proxy?: URL;
}

export type Scene = Awaited<ReturnType<typeof openScene>>;

/** `stop` ends everything; `restart` ends the bot and starts it on the same data. */
export async function openScene({
  env = {},
  wrapOcp = (ocp) => ocp,
  otherOcps = [],
  cron,
  pace,
  proxy,
}: SceneOptions = {}) {
  const slack = await startSlackSimulator({ manifest: await readFile('manifest.yml', 'utf8') });
  const { botToken, appToken, apiUrl } = slack;
  const dataDir = await mkdtemp(join(tmpdir(), 'moveout-test-'));
  const lines: string[] = [];
  const ends: string[] = [];
  const config = readConfig(env);
  const log = createLog('debug', (line) => lines.push(line), config.secrets);
  const faults = createFaults();
  let ocp: LocalOcp | undefined;
  function ocpState() {
    if (ocp === undefined) throw new Error('This scene has no local OCP.');
    return ocp.state();
  }
  let consoles: () => readonly ConsoleAction[] = () => [];
  let aheadMs = 0;
  const clock = { now: () => new Date(Date.now() + aheadMs) };
  let checkClusters: () => unknown = () => undefined;

  const stops: Stop[] = [];
  const stop = () => stopAll(stops, log);
  const hours = (look: () => unknown) => {
    checkClusters = look;
    return () => undefined;
  };
  async function start(channel = CHANNEL) {
    await startMoveout({
      config,
      stops,
      slack: { botToken, appToken, apiUrl, ...(proxy && { proxy: { url: proxy.href, except: undefined } }) },
      channel,
      data: dataDir,
      log,
      pace: { ...QUICK, ...pace },
      slackMinuteMs: 300,
      clock,
      ...(!cron && { hours }),
      beats(look) {
        const timer = setInterval(look, 10);
        return () => clearInterval(timer);
      },
      ends: (error) => ends.push(reasonOf(error)),
      async openOcps(_config, _log, folder) {
        if (config.ocps.length > 0) {
          const opened = await openOcps(config, log, folder, clock);
          consoles = opened.byHand ?? consoles;
          return opened;
        }
        const { hz, sh } = await openLocalOcps({ ...config, folder, ocpPaceMs: 5, clock, log });
        ocp = hz;
        consoles = () => consoleActions([hz, sh]);
        hz.start();
        sh.start();
        return {
          ocps: [...[hz.ocp, sh.ocp].map(wrapOcp), ...otherOcps].map((one) => faults.around(one.name, one)),
          stop: async () => {
            await hz.stop();
            await sh.stop();
          },
        };
      },
    }).catch(async (error: unknown) => {
      await stop();
      throw error;
    });
  }

  await start();
  const controls = new LocalControls(slack.url);
  return {
    ...peopleOf(slack),
    /** Between the bot and the local OCPs: notes their calls, and lets them fail. */
    faults,
    controls,
    slack,
    dataDir,
    /** Everything that was logged. */
    log: () => lines.join(''),
    /** Why the bot ended by itself. */
    ends,
    /** It is nine in the morning of the next day. */
    async nextMorning(): Promise<void> {
      const next = new Date(clock.now().getTime() + DAY_MS);
      aheadMs = lastMorning(next, config.calendar.timezone).getTime() - Date.now();
      // The bot has worked all night, with a sign of life every minute.
      await writeFile(join(dataDir, 'alive.json'), JSON.stringify({ id: 'alive', at: clock.now() }));
      await checkClusters();
    },
    /** Does all that there is to do in the consoles of the local OCPs, or what is named; gives what it was. */
    async workInConsoles(named = /./): Promise<readonly string[]> {
      const todo = consoles().filter(({ label }) => named.test(label));
      for (const { run } of todo) await run();
      return todo.map(({ label }) => label);
    },
    /** What OCP `hz` has stored. */
    ocpState,
    /** The hosts of a cluster that OCP `hz` still has, by name. */
    hostsOf: (cluster: string) =>
      ocpState().hosts.flatMap(({ name }) => (name.startsWith(`${cluster}-`) ? [name] : [])),
    /** Of OCP `hz`, as the next one. */
    listClusters: async () => (await ocp?.ocp.listClusters()) ?? [],
    setHostStatus: async (id: number, status: string) => ocp?.setHostStatus(id, status),
    async restart(channel?: string, meanwhile: () => unknown = () => undefined) {
      await stop();
      await meanwhile();
      await start(channel);
    },
    async stop() {
      await stop();
      await keepSamples([...(await controls.calls()).map(({ args }) => args), ...(await controls.acks())]);
      await slack.stop();
      await rm(dataDir, { recursive: true, force: true });
    },
  };
}

function peopleOf({ url }: SlackSimulator) {
  return {
    ada: new Person(url, 'U0ADA'),
    grace: new Person(url, 'U0GRACE'),
    linus: new Person(url, 'U0LINUS'),
    guest: new Person(url, 'U0GUEST'),
    /** A full member who is not in the channel. */
    olga: new Person(url, 'U0OUTSIDE'),
  };
}

export async function openMoveOut(person: Person, cluster: string, channel = CHANNEL): Promise<Modal> {
  await person.command(`/moveout ${cluster}`, channel);
  // Without its fields where OCP sh cannot take the cluster.
  return alone(await person.waitForView(/take it over myself|Type move out/));
}

/** Chooses clusters by the beginnings of their names; gives the modal, which becomes their form. */
export async function choose(person: Person, ...clusters: readonly string[]): Promise<Modal> {
  await person.command('/moveout');
  const picker = await person.waitForView(/\[Next\]/);
  for (const cluster of clusters) await picker.check(new RegExp(`^${cluster}`));
  await picker.submit();
  return picker;
}

export async function alone(form: Modal): Promise<Modal> {
  if (!/take it over myself/.test(form.text())) return form;
  await form.select('I take it over myself', { label: 'To' });
  return form.waitFor(/\[x\] I take it over myself/);
}

export async function fillIn(
  form: Modal,
  { ask = ['U0GRACE'], reason = 'It moves to the new OCP', key = KEY, phrase = 'move out' } = {},
): Promise<void> {
  if (/Encryption key/.test(form.text())) await form.type(/Encryption key/, key);
  await form.type('Reason', reason);
  await form.choosePeople(/^Ask/, ask);
  await form.type(PHRASE, phrase);
}

const PHRASE = /Type move out/;
const PROXYRO = /Password of proxyro@sys/;
const EXPORTED = /I exported the credentials/;
const ROOT = /^Password of root@sys$/;

/** Asks for a move-out and gives its card; `ask` are the ids of those who are asked. */
export async function askToMove(
  person: Person,
  cluster: string,
  filled: Parameters<typeof fillIn>[1] = {},
): Promise<MessageSnapshot> {
  const form = await openMoveOut(person, cluster);
  await fillIn(form, filled);
  await form.submit();
  if (Object.keys(form.errors).length > 0)
    throw new Error(`The form was refused: ${JSON.stringify(form.errors)}`);
  return cardWith(person, 'approve', cluster);
}

type IntoSh = Parameters<typeof fillIn>[1] &
  Partial<Readonly<Record<'password' | 'credential' | 'proxyro', string>>>;

/** Fills in the open form to the end; OCP sh stands in "To". */
export async function askIntoSh(
  person: Person,
  { password = 'example-sys', credential = 'ops-ssh', proxyro = 'example-sys', ...filled }: IntoSh = {},
): Promise<Modal> {
  const form = await person.waitForView(PHRASE);
  // Of the clusters of the example a program knows it.
  if (/root@sys/.test(form.text())) await form.type(ROOT, password);
  if (/Applications reach/.test(form.text())) await form.select('directly');
  if (PROXYRO.test(form.text())) await form.type(PROXYRO, proxyro);
  if (/SSH credential/.test(form.text())) await form.select(credential);
  if (EXPORTED.test(form.text())) await form.check(EXPORTED);
  await fillIn(form, filled);
  await form.submit();
  return form;
}

/** What the bot tells this person alone when something is done. */
export async function toldPrivately(
  person: Person,
  act: () => Promise<unknown>,
  channel = CHANNEL,
): Promise<string> {
  const before = (await person.messages(channel)).filter(({ ephemeral }) => ephemeral === true).length;
  await act();
  return waitUntil(
    async () => {
      const told = (await person.messages(channel)).filter(({ ephemeral }) => ephemeral === true);
      return told.length > before ? told.slice(before).map(messageText).join('\n') : undefined;
    },
    () => `${person.id} was told nothing.`,
  );
}
