// Documents the third-party code in dist/: a CycloneDX SBOM for scanners, and a file with all license texts.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';

const PACKAGE_FOLDER_PATTERN = /^.*node_modules\/(?:@[^/]+\/)?[^/]+/;
const LICENSE_FILE_PATTERN = /^(licen[cs]e|copying|notice)/i;

const EMOJI_FONT = {
  name: 'Noto Color Emoji',
  version: '2.057',
  license: 'OFL-1.1',
  purl: 'pkg:github/googlefonts/noto-emoji@fc4ca365e7c20e78278ae702aa20434bfe704c8f',
  texts: [readFileSync('src/simulators/slack/ui/emoji-license.txt', 'utf8')],
};

const SYMBOL_FONT = {
  name: 'DejaVu Sans',
  version: '2.37',
  license: 'Bitstream-Vera',
  purl: 'pkg:github/dejavu-fonts/dejavu-fonts@version_2_37',
  texts: [readFileSync('src/simulators/slack/ui/symbols-license.txt', 'utf8')],
};

/** Writes the SBOM and the license texts for every package that esbuild's `metafiles` list as an input. */
export function writeLicenseFiles(metafiles) {
  const files = metafiles.flatMap(({ inputs }) => Object.keys(inputs));
  const folders = new Set(files.flatMap((file) => PACKAGE_FOLDER_PATTERN.exec(file)?.[0] ?? []));
  const moveout = readPackage('.');
  const bundled = [...[...folders].sort().map(readPackage), EMOJI_FONT, SYMBOL_FONT];
  // Some packages are installed in several folders.
  const dependencies = [...new Map(bundled.map((dependency) => [dependency.purl, dependency])).values()];
  const bom = {
    bomFormat: 'CycloneDX',
    specVersion: '1.6',
    metadata: { component: toComponent(moveout, 'application') },
    components: dependencies.map((dependency) => toComponent(dependency, 'library')),
  };
  writeFileSync('dist/moveout.cdx.json', `${JSON.stringify(bom, undefined, 2)}\n`);
  writeFileSync('dist/licences.txt', [moveout, ...dependencies].map(formatLicense).join('\n\n'));
}

function readPackage(folder) {
  const { name, version, license } = JSON.parse(readFileSync(`${folder}/package.json`, 'utf8'));
  const texts = readdirSync(folder).filter((file) => LICENSE_FILE_PATTERN.test(file));
  return {
    name,
    version,
    license,
    purl: `pkg:npm/${name.replace('@', '%40')}@${version}`,
    texts: texts.sort().map((file) => readFileSync(`${folder}/${file}`, 'utf8')),
  };
}

function toComponent({ name, version, license, purl }, type) {
  return { type, name, version, licenses: [{ expression: license }], purl };
}

function formatLicense({ name, version, license, texts }) {
  const title = `${name} ${version}: ${license}`;
  const text = texts.length === 0 ? 'This package has no licence file.\n' : texts.join('\n');
  return `${title}\n${'='.repeat(title.length)}\n\n${text}`;
}
