/** The build includes a software bill of materials (SBOM) and the license texts of all bundled packages. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { Spec, Validation } from '@cyclonedx/cyclonedx-library';
import { build } from 'esbuild';
import { beforeAll, describe, expect, it } from 'vitest';
import { z } from 'zod';

const packageSchema = z.object({ name: z.string(), version: z.string(), license: z.string() });
const licenseSchema = z.union([
  z.object({ license: z.object({ id: z.string() }) }).transform(({ license }) => license.id),
  z.object({ expression: z.string() }).transform(({ expression }) => expression),
]);
const componentSchema = z
  .object({
    group: z.string().optional(),
    name: z.string(),
    version: z.string(),
    purl: z.string(),
    licenses: z.tuple([licenseSchema]),
  })
  .transform(({ group, name, version, purl, licenses: [license] }) => ({
    name: group === undefined ? name : `${group}/${name}`,
    version,
    purl: purl.replace(/\?.*/, ''),
    license,
  }));
const sbom = readFileSync('dist/moveout.cdx.json', 'utf8');
const { components } = z.object({ components: z.array(componentSchema) }).parse(JSON.parse(sbom));
const licenseTexts = readFileSync('dist/licenses.txt', 'utf8');

/**
 * Finds the root of the package that contains a file, skipping nested package.json files that lack a
 * version.
 */
function findPackageDir(file: string): string {
  const dir = dirname(file);
  const manifest = join(dir, 'package.json');
  const isPackage =
    existsSync(manifest) && packageSchema.safeParse(JSON.parse(readFileSync(manifest, 'utf8'))).success;
  return isPackage ? dir : findPackageDir(dir);
}

describe('the packages in the build', () => {
  // The packages that are really bundled, according to a build of our own.
  let packageDirs: readonly string[];
  beforeAll(async () => {
    const { metafile } = await build({
      entryPoints: ['src/main.ts', 'src/simulators/slack/ui/page.tsx'],
      bundle: true,
      minify: true,
      splitting: true,
      platform: 'node',
      format: 'esm',
      outdir: 'dist',
      write: false,
      metafile: true,
    });

    // A package that is imported but never used, such as lowdb's steno, is read but not bundled.
    const bundledFiles = Object.values(metafile.outputs).flatMap(({ inputs }) => Object.keys(inputs));
    packageDirs = [...new Set(bundledFiles.map(findPackageDir))].filter((dir) => dir !== '.');
  });

  it('are described by an SBOM that is valid CycloneDX 1.6', async () => {
    const errors = await new Validation.JsonStrictValidator(Spec.Version.v1dot6).validate(sbom);

    expect(errors).toBeNull();
  });

  it('are exactly the npm packages in the SBOM, with the same version and license', () => {
    const bundled = packageDirs.map((dir) => {
      const { name, version, license } = packageSchema.parse(
        JSON.parse(readFileSync(`${dir}/package.json`, 'utf8')),
      );
      const purl = `pkg:npm/${name.replace('@', '%40')}@${version}`;
      return { name, version, purl, license };
    });

    const listed = components.filter(({ purl }) => purl.startsWith('pkg:npm/'));
    expect(new Set(listed)).toEqual(new Set(bundled));
  });

  it("are joined in the SBOM only by the two fonts of the demo's page", () => {
    const others = components.filter(({ purl }) => !purl.startsWith('pkg:npm/'));

    expect(others.map(({ name }) => name)).toEqual(['Noto Color Emoji', 'DejaVu Sans']);
  });

  it('each have a heading with their name and version in licenses.txt', () => {
    for (const { name, version } of components) expect(licenseTexts).toContain(`\n${name} ${version}: `);
  });

  it('have the full text of each license file in licenses.txt, and so have the fonts', () => {
    const files = packageDirs.flatMap((dir) =>
      readdirSync(dir)
        .filter((file) => /^licen[cs]e/i.test(file))
        .map((file) => join(dir, file)),
    );
    // Some packages ship no license file, but the search must have found most.
    expect(files.length).toBeGreaterThan(components.length / 2);
    const fontLicenses = ['emoji', 'symbols'].map((font) => `src/simulators/slack/ui/${font}-license.txt`);

    const missing = [...files, ...fontLicenses].filter(
      (file) => !licenseTexts.includes(readFileSync(file, 'utf8')),
    );

    expect(missing).toEqual([]);
  });
});
