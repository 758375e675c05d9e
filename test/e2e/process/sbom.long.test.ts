/** The build names all packages that are in it, with their licences. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { Spec, Validation } from '@cyclonedx/cyclonedx-library';
import { build } from 'esbuild';
import { beforeAll, describe, expect, it } from 'vitest';
import { z } from 'zod';

const aPackage = z.object({ name: z.string(), version: z.string(), license: z.string() });
const component = z.object({
  name: z.string(),
  version: z.string(),
  purl: z.string(),
  licenses: z.tuple([z.object({ expression: z.string() })]),
});
const list = readFileSync('dist/moveout.cdx.json', 'utf8');
const { components } = z.object({ components: z.array(component) }).parse(JSON.parse(list));
const licences = readFileSync('dist/licences.txt', 'utf8');

/** The folder of the package that a file belongs to. Some folders in a package have a package.json without a version. */
function folderOf(file: string): string {
  const folder = dirname(file);
  const manifest = join(folder, 'package.json');
  const isPackage =
    existsSync(manifest) && aPackage.safeParse(JSON.parse(readFileSync(manifest, 'utf8'))).success;
  return isPackage ? folder : folderOf(folder);
}

describe('the packages in the build', () => {
  let folders: readonly string[];
  beforeAll(async () => {
    const { metafile } = await build({
      entryPoints: [
        'src/main.ts',
        'src/cli/verify.ts',
        'src/simulators/ocp/main.ts',
        'src/simulators/slack/ui/page.ts',
      ],
      bundle: true,
      platform: 'node',
      format: 'esm',
      outdir: 'dist',
      write: false,
      metafile: true,
    });
    folders = [...new Set(Object.keys(metafile.inputs).map(folderOf))].filter((folder) => folder !== '.');
  });

  it('are in a valid CycloneDX list, each with version and licence', async () => {
    expect(await new Validation.JsonStrictValidator(Spec.Version.v1dot6).validate(list)).toBeNull();
    const bundled = folders.map((folder) => {
      const { name, version, license } = aPackage.parse(
        JSON.parse(readFileSync(`${folder}/package.json`, 'utf8')),
      );
      const purl = `pkg:npm/${name.replace('@', '%40')}@${version}`;
      return { name, version, purl, licenses: [{ expression: license }] };
    });
    const listed = components.filter(({ purl }) => purl.startsWith('pkg:npm/'));
    expect(new Set(listed)).toEqual(new Set(bundled));
  });

  it('have their licence texts in one file, also the font', () => {
    for (const { name, version } of components) expect(licences).toContain(`\n${name} ${version}: `);
    const files = folders.flatMap((folder) =>
      readdirSync(folder)
        .filter((file) => /^licen[cs]e/i.test(file))
        .map((file) => join(folder, file)),
    );
    expect(files.length).toBeGreaterThan(100);
    const font = 'src/simulators/slack/ui/emoji-license.txt';
    const missing = [...files, font].filter((file) => !licences.includes(readFileSync(file, 'utf8')));
    expect(missing).toEqual([]);
  });
});
