/**
 * The IDs by which tests find fields, buttons and modals.
 *
 * They are repeated here on purpose: Slack sends them back after an upgrade, so a change must fail a test.
 */

/** The block IDs of input fields. A password field's ID ends with its cluster's key, or with `shared`. */
export const FIELDS = {
  picker: 'form.pick',
  selection: 'form.selection',
  migrateFirst: 'form.first',
  target: 'target',
  rootPassword: /^root@sys /,
  proxyroPassword: /^proxyro@sys /,
  ownPasswords: 'own-passwords',
  noProxy: 'no-proxy',
  credential: 'credential',
  hosts: 'hosts',
  exported: 'exported',
  key: 'key',
  reason: 'reason',
  start: 'start',
  startAt: 'start-at',
  canary: 'canary',
  approvers: 'approvers',
  phrase: 'phrase',
  followUpKinds: 'kinds',
  followUpProxies: 'obproxies',
} as const;

/** The action IDs of buttons that are not on a card. */
export const BUTTONS = {
  checkAgain: 'form.open.again',
  withStandbys: 'form.open.both',
  firstStandby: 'form.open.0',
  selectAll: 'form.open.all',
  addClusters: 'form.add-clusters',
  newRequest: 'form.open.home',
  /** A card has this button too. */
  closeFollowUps: 'card.close-follow-ups',
} as const;

/** The callback ID of the request form and of the notices that replace it. */
export const FORM_CALLBACK_ID = 'form';

/** The value of the target option for a move-out without a takeover. */
export const NO_TARGET = '-';

/** The channel of the simulated workspace in which Moveout works. */
export const CHANNEL = 'C0ONCALL';
