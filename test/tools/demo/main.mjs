// Starts `npm run demo`. The tsx command is not used, because it leaves a temporary directory behind, and kills a
// program that is slow to react to Ctrl+C before that can clean up.
process.env.TSX_DISABLE_CACHE = '1';
await import('tsx');

const { checkNodeVersion } = await import('../../../src/cli/node-version.ts');
if (checkNodeVersion()) await import('./story.ts');
