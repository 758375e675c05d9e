// Completes the SBOM that CycloneDX's esbuild plugin wrote, and copies its license texts into a readable file.
import { readFileSync, writeFileSync } from 'node:fs';

/** The simulator's fonts are not npm packages, so no tool can discover them. */
const FONTS = [
  {
    name: 'Noto Color Emoji',
    version: '2.057',
    purl: 'pkg:github/googlefonts/noto-emoji@fc4ca365e7c20e78278ae702aa20434bfe704c8f',
    licenseId: 'OFL-1.1',
    licenseFile: 'emoji-license.txt',
  },
  {
    name: 'DejaVu Sans',
    version: '2.37',
    purl: 'pkg:github/dejavu-fonts/dejavu-fonts@version_2_37',
    licenseId: 'Bitstream-Vera',
    licenseFile: 'symbols-license.txt',
  },
];

/** Adds the page's packages and fonts to the SBOM, and writes all license texts to the build's `licenses.txt`. */
export function completeLicenseFiles(directory, sbomPath, pageSbomPath) {
  const sbom = JSON.parse(readFileSync(sbomPath, 'utf8'));
  const pageSbom = JSON.parse(readFileSync(pageSbomPath, 'utf8'));
  sbom.components.push(...pageSbom.components, ...FONTS.map((font) => toComponent(directory, font)));
  writeFileSync(sbomPath, `${JSON.stringify(sbom, undefined, 2)}\n`);
  // Some packages are installed in several folders, so duplicates are removed.
  const sections = new Set([sbom.metadata.component, ...sbom.components].map(formatLicense));
  writeFileSync(`${directory}/licenses.txt`, [...sections].join('\n\n'));
}

function toComponent(directory, { licenseId, licenseFile, ...identity }) {
  const text = { encoding: 'base64', content: readFileSync(`${directory}/page/${licenseFile}`, 'base64') };
  return {
    type: 'library',
    ...identity,
    licenses: [{ license: { id: licenseId } }],
    evidence: { licenses: [{ license: { name: `file: ${licenseFile}`, text } }] },
  };
}

function formatLicense({ group, name, version, licenses, evidence }) {
  const fullName = group === undefined ? name : `${group}/${name}`;
  const terms = licenses.map(({ expression, license }) => expression ?? license.id ?? license.name);
  const title = `${fullName} ${version}: ${terms.join(', ')}`;
  const texts = evidence.licenses?.map(({ license: { text } }) => Buffer.from(text.content, text.encoding));
  return `${title}\n${'='.repeat(title.length)}\n\n${texts?.join('\n') ?? 'This package has no license file.\n'}`;
}
