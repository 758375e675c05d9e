/** This file imports nothing, because older versions of Node.js cannot load the dependencies. */
const [MIN_MAJOR, MIN_MINOR] = [20, 19];

/** Returns whether Moveout runs on this Node.js. If not, it says so and sets the exit code. */
export function checkNodeVersion(): boolean {
  const [major = 0, minor = 0] = process.versions.node.split('.').map(Number);
  if (major > MIN_MAJOR || (major === MIN_MAJOR && minor >= MIN_MINOR)) return true;

  process.stderr.write(
    `Moveout needs Node.js ${MIN_MAJOR}.${MIN_MINOR} or later. This is ${process.versions.node}.\n`,
  );
  process.exitCode = 1;
  return false;
}
