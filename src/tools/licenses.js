// Lists the work of others that is in dist/: for scanners as CycloneDX, for people with all licence texts.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';

const PACKAGE_FOLDER = /^.*node_modules\/(?:@[^/]+\/)?[^/]+/;
const LICENCE_FILE = /^(licen[cs]e|copying|notice)/i;

const EMOJI_FONT = {
  name: 'Noto Color Emoji',
  version: '2.057',
  licence: 'OFL-1.1',
  purl: 'pkg:github/googlefonts/noto-emoji@fc4ca365e7c20e78278ae702aa20434bfe704c8f',
  texts: [readFileSync('src/simulators/slack/ui/emoji-license.txt', 'utf8')],
};

/** `metafiles` are those of esbuild. */
export function listPackages(metafiles) {
  const files = metafiles.flatMap(({ inputs }) => Object.keys(inputs));
  const folders = new Set(files.flatMap((file) => PACKAGE_FOLDER.exec(file)?.[0] ?? []));
  const moveout = readPackage('.');
  const all = [...[...folders].sort().map(readPackage), EMOJI_FONT];
  // Some packages are installed in several folders.
  const others = [...new Map(all.map((one) => [one.purl, one])).values()];
  const bom = {
    bomFormat: 'CycloneDX',
    specVersion: '1.6',
    metadata: { component: componentOf(moveout, 'application') },
    components: others.map((one) => componentOf(one, 'library')),
  };
  writeFileSync('dist/moveout.cdx.json', `${JSON.stringify(bom, undefined, 2)}\n`);
  writeFileSync('dist/licences.txt', [moveout, ...others].map(licenceOf).join('\n\n'));
}

function readPackage(folder) {
  const { name, version, license: licence } = JSON.parse(readFileSync(`${folder}/package.json`, 'utf8'));
  const texts = readdirSync(folder).filter((file) => LICENCE_FILE.test(file));
  return {
    name,
    version,
    licence,
    purl: `pkg:npm/${name.replace('@', '%40')}@${version}`,
    texts: texts.sort().map((file) => readFileSync(`${folder}/${file}`, 'utf8')),
  };
}

function componentOf({ name, version, licence, purl }, type) {
  return { type, name, version, licenses: [{ expression: licence }], purl };
}

function licenceOf({ name, version, licence, texts }) {
  const title = `${name} ${version}: ${licence}`;
  const text = texts.length === 0 ? 'This package has no licence file.\n' : texts.join('\n');
  return `${title}\n${'='.repeat(title.length)}\n\n${text}`;
}
