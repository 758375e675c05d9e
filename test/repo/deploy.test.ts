/**
 * Checks that the example files in docs/deploy (Docker, Compose, Kubernetes, systemd and Prometheus) agree with each
 * other and with the code. `.ci/check-deploy` validates the files with their own tools.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it, onTestFinished } from 'vitest';
import { SETTING_NAMES } from '../../src/config/config.ts';
import { createMetrics } from '../../src/observability/metrics.ts';
import { startMonitorServer } from '../../src/observability/server.ts';

const readDeployFile = (name: string) => readFileSync(`docs/deploy/${name}`, 'utf8');
const allText = readdirSync('docs/deploy').map(readDeployFile).join('\n');
const dockerfile = readDeployFile('Dockerfile');
const kubernetes = readDeployFile('kubernetes.yaml');
const prometheus = readDeployFile('prometheus.yaml');
const alerts = readDeployFile('alerts.yaml');

/** Returns the distinct values of the pattern's first capture group, sorted. Fails if there are none. */
function requireMatches(pattern: RegExp, text: string): string[] {
  const matches = [...text.matchAll(pattern)].map(([, value = '']) => value);
  expect(matches, String(pattern)).not.toEqual([]);
  return [...new Set(matches)].sort();
}

/** Starts the monitoring server of a leader that has no requests, and returns its URL. */
async function startMonitor(): Promise<string> {
  const loadReport = async () => ({ hasSkippedRecords: false, requests: [], followUps: [] });
  const { url, close } = await startMonitorServer({
    host: '127.0.0.1',
    port: 0,
    checks: [],
    monitorCacheMs: 0,
    isLeader: () => true,
    loadReport,
    onInternalError: console.error,
    renderMetrics: createMetrics().render,
  });
  onTestFinished(close);
  return url;
}

describe('the deployment files', () => {
  it('name only settings that exist', () => {
    const names = requireMatches(/\b((?:MOVEOUT|SLACK|NODE)_[A-Z_]+)/g, allText);
    expect(SETTING_NAMES).toEqual(expect.arrayContaining(names));
  });

  it('use the configured monitoring port everywhere', () => {
    const [port] = requireMatches(/MOVEOUT_METRICS_PORT\D+(\d+)/g, kubernetes);
    const patterns = [
      /(?:MOVEOUT_METRICS_PORT[:,]\D+|containerPort: | port: )(\d+)/g,
      /(?:targets|ports): .*:(\d+)/g,
    ];
    for (const pattern of patterns) expect(requireMatches(pattern, allText)).toEqual([port]);
  });

  it('keep the data directory on persistent storage', () => {
    // All files name one directory. The image creates it, Compose and Kubernetes mount a volume there, and systemd
    // keeps it.
    const [directory, ...others] = requireMatches(/MOVEOUT_DATA_DIR(?:=|: |, value: )([\w/]+)/g, allText);
    expect(others).toEqual([]);
    expect(requireMatches(/^RUN install -d .* (\S+)$/gm, dockerfile)).toEqual([directory]);
    expect(requireMatches(/"data:(.+)"/g, readDeployFile('compose.yaml'))).toEqual([directory]);
    expect(requireMatches(/name: data, mountPath: (\S+)/g, kubernetes)).toEqual([directory]);
    const [stateDirectory] = requireMatches(/^StateDirectory=(.+)/gm, readDeployFile('moveout.service'));
    expect(`/var/lib/${stateDirectory}`).toBe(directory);
  });

  it("start the package's entry point", () => {
    const entryPoints = requireMatches(/"main": "(.+)"/g, readFileSync('package.json', 'utf8'));
    expect(requireMatches(/\/opt\/moveout\/([\w/]+\.js)/g, allText)).toEqual(entryPoints);
  });

  it('run containers as one numeric user other than root', () => {
    // The pattern demands `USER n:n` with an n other than 0, and Kubernetes must use the same n.
    const ids = requireMatches(/^USER ([1-9]\d*):\1$/gm, dockerfile);
    expect(requireMatches(/(?:runAsUser|runAsGroup|fsGroup): (\d+)/g, kubernetes)).toEqual(ids);
  });

  it('admit only the files that the Dockerfile copies into the build context', () => {
    const ignored = readDeployFile('Dockerfile.dockerignore');
    const copied = requireMatches(/^COPY (?!--from)(.+) \S+$/gm, dockerfile).flatMap((line) =>
      line.split(' '),
    );
    // The file ignores everything, admits each copied path with `!`, and ignores settings files even inside those.
    expect(requireMatches(/^([^#\n].*)/gm, ignored)).toEqual(
      ['*', '**/.env*', ...copied.map((path) => `!${path}`)].sort(),
    );
  });

  it('probe only /livez in Kubernetes, so that a stalled migration causes no restart', () => {
    expect(requireMatches(/httpGet: .*path: ([^,]+)/g, kubernetes)).toEqual(['/livez']);
  });

  it('listen on both IPv6 and IPv4 in containers', () => {
    // The address "::" accepts connections of both kinds.
    expect(requireMatches(/MOVEOUT_METRICS_HOST(?:, value)?: (\S+)/g, allText)).toEqual(['"::"']);
  });

  it('request only paths that Moveout serves', async () => {
    const url = await startMonitor();
    const paths = requireMatches(/(?:path: |http:\/\/[\d.:]+)(\/\w+)/g, kubernetes + prometheus);
    // The blackbox exporter serves /probe.
    for (const path of paths.filter((candidate) => candidate !== '/probe')) {
      expect((await fetch(`${url}${path}`)).status, path).toBe(200);
    }
  });

  it('select by job only the Prometheus job that probes Moveout', () => {
    const [probeJob] = requireMatches(/job_name: (\S+)\s+metrics_path: \/probe/g, prometheus);

    for (const job of requireMatches(/job=~?"([^"]+)"/g, alerts)) {
      expect(probeJob).toMatch(new RegExp(`^${job}$`));
    }
  });

  it('alert only on metrics and label values that Moveout serves', async () => {
    const metrics = await (await fetch(`${await startMonitor()}/metrics`)).text();

    for (const name of requireMatches(/\b(moveout_\w+)/g, alerts)) expect(metrics).toContain(`\n${name}{`);

    // A selector such as moveout_x{state=~"a|b"} needs the series moveout_x{state="a"} and moveout_x{state="b"}.
    for (const [, name, matchers = ''] of alerts.matchAll(/\b(moveout_\w+)\{(.*?)\}/g)) {
      for (const [, label, values = ''] of matchers.matchAll(/\b(?!job\b)(\w+)=~?"(.*?)"/g)) {
        for (const value of values.split('|')) expect(metrics).toContain(`\n${name}{${label}="${value}"}`);
      }
    }
  });

  it('have a test in which each alert fires', () => {
    expect(requireMatches(/^ +alertname: (\w+)$/gm, readDeployFile('alerts.test.yaml'))).toEqual(
      requireMatches(/- alert: (\w+)/g, alerts),
    );
  });
});
