/**
 * Keeps secrets out of the text that Moveout quotes from OCP.
 *
 * OCP holds secrets that Moveout has never seen, which can be recognized only by the label before them. Where
 * such a secret ends depends on how often it was quoted and escaped, so nothing after a label is kept.
 */
import { createMasker, MASK } from '../lib/redaction.ts';

const SECRET_NAME = '(?:pass(?:word|wd|phrase)|pwd|secret|token|(?:access|private|api)[_ -]?key|access_id)';
const SECRET_NAME_PATTERN = new RegExp(SECRET_NAME, 'i');

/** Spaces and quotes, which may be escaped for JSON, HTML or a URL. */
const PADDING = String.raw`(?:[\s"'\\]|u002[27]|&#?\w+;|%2[027]|%5C)*`;

/** MySQL's "(using password: YES)" only looks like an assignment. */
const MYSQL_PASSWORD_FLAG = String.raw`: (?:YES|NO)\)`;
/** So does the ID in a cluster key such as `secrets:1001`. But `password:1234` counts as a secret. */
const CLUSTER_KEY_ID = String.raw`(?<!password|passwd|phrase|pwd|key):\d+\.?(?:\s|$)`;

const SECRET_LABELS = [
  // An assignment, such as `password=` or `\"secretKey\":`.
  String.raw`${SECRET_NAME}\w{0,40}(?!${MYSQL_PASSWORD_FLAG}|${CLUSTER_KEY_ID})${PADDING}(?:[=:]|%3[AD])`,
  // "Pass" is also an ordinary word, so it counts only as in `pass=` or `"rootPass":`.
  String.raw`pass(?:=|\\*["']\s*:)`,
  // SQL statements.
  String.raw`identified(?:\s|\\+[nrt])+(?:by|with)\b\s*`,
  String.raw`\bset\s+password\s+for\s`,
  String.raw`password\(`,
  // Command lines. In `mkdir -p /data`, the space shows that no password follows.
  String.raw`\s-p(?=\S)`,
  String.raw`--[\w-]{0,40}${SECRET_NAME}\s`,
  String.raw`\bsshpass\s`,
  // The login in a URL, and a key in PEM format.
  String.raw`://[^\s/:]*:(?=\S*@)`,
  'private key-----',
];
const SECRET_LABEL_PATTERN = new RegExp(SECRET_LABELS.join('|'), 'i');

/** Whether the text has a label that is usually followed by a secret, such as `IDENTIFIED BY`. */
export function hasSecretLabel(text: string): boolean {
  return SECRET_LABEL_PATTERN.test(text);
}

/** Whether the text has a word such as "password" or "token", even in an ordinary sentence. */
export function hasSecretName(text: string): boolean {
  return SECRET_NAME_PATTERN.test(text);
}

/** Creates a function that masks the known secrets, and everything after the first label of any secret. */
export function createOcpTextMasker(knownSecrets: readonly string[]): (text: string) => string {
  const maskKnownSecrets = createMasker(knownSecrets);

  return (text) => {
    const maskedText = maskKnownSecrets(text);
    const label = SECRET_LABEL_PATTERN.exec(text);
    if (label === null) return maskedText;

    // The label may be part of a known secret, such as `my-pwd=1`. Cutting there would reveal its beginning.
    const beginning = maskKnownSecrets(text.slice(0, label.index + label[0].length));
    return maskedText.startsWith(beginning) ? `${beginning}${MASK}` : MASK;
  };
}
