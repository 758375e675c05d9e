/** A screen that asks for an operation in an OCP's console has its precautions, or points to steps that do. */

import { describe, expect, it } from 'vitest';
import { GALLERY } from './index.ts';
import { formatSample } from './sample.ts';

interface OperationCase {
  readonly operation: string;
  /** Selects the screens that ask for it. */
  readonly request: RegExp;
  /** Narrows them by their names, if the precautions depend on the request's state. */
  readonly example?: RegExp;
  readonly precautions: readonly RegExp[];
  /** A screen that refers to these steps needs no precaution of its own. */
  readonly pointer?: RegExp;
}

const SCREENS = Object.values(GALLERY)
  .flat()
  .map((sample) => ({ name: sample.name, text: formatSample(sample).replaceAll(/[*`]/g, '') }));

const PROXYRO_RESET = [
  /only if no OBProxy uses the cluster or its standbys/,
  /Otherwise, ask OceanBase support, because a reset can lock/,
];
const NO_RESTART =
  /Do not restart (any )?OBProx.*between (its|the) move-out and (its|the) takeover, or applications lose access/;
const NOT_METADATA =
  /Do not move (an OBProxy that may serve a metadata cluster|it while .* reaches its own data)/;
const TAKEOVER = [
  /(failed|fails).* retry (it|the task)/,
  /aborting it, because that OCP may then refuse the cluster/,
];
const PROXY_STEPS = /How to move an OBProxy, at the top of the thread/;
const RETAIN_IF_SERVED =
  /If an OBProxy there may serve the cluster, turn on Retain Cluster Information and keep/;
const HAND_OFF = /(Moveout stops migrating[\s\S]*still manages|To finish the migration).*Migrate Cluster/;
const THIRD_OCP = /out of that OCP with Migrate Cluster/;

const OPERATIONS: readonly OperationCase[] = [
  {
    operation: 'the proxyro password, before a plain move-out',
    request: /Prepare the takeover first/,
    precautions: [/Get the proxyro@sys password \(random from OceanBase 4\.0\)/, ...PROXYRO_RESET],
  },
  {
    operation: 'a move-out before which no OCP has checked the root@sys password',
    request: /Prepare the takeover|cannot be fully checked/,
    precautions: [
      /test.* root@sys password by logging in to the database/i,
      /a lost one cannot be reset after the move-out/,
      /If no one knows .*, open the cluster in OCP hz.* click Change Password/,
    ],
  },
  {
    operation: 'Change Password, in a form that asks for an export',
    request: /Change Password[\s\S]*Batch Export/,
    precautions: [/Change Password, and repeat any export/],
  },
  {
    operation: 'the proxyro password, for a manual takeover',
    request: /(enter|ask) .*proxyro@sys passwords/i,
    precautions: PROXYRO_RESET,
  },
  {
    operation: 'the proxyro password, after OCP has rejected it',
    request: /enter the correct password/,
    example: /proxyro/,
    precautions: PROXYRO_RESET,
  },
  {
    operation: 'the proxyro password, in the form',
    request: /^proxyro@sys password[\s\S]*Request Approval/m,
    precautions: [/Changing this password can cut off OBProxies/],
  },
  {
    operation: 'Take over Cluster',
    request: /Take over Cluster|open Clusters .*take over/,
    precautions: TAKEOVER,
  },
  {
    operation: 'Add Host',
    request: /Add Host|a takeover cannot add them/,
    precautions: [/Do not add a host that another OCP still lists, because .* overwrite each other's agents/],
  },
  {
    operation: 'Migrate Cluster',
    request: /(click|with) Migrate Cluster/,
    precautions: [/no host is checked|hosts that no other OCP lists/],
  },
  {
    operation: 'Migrate Cluster in a hand-off',
    request: HAND_OFF,
    precautions: [/no host is checked\. You delete hosts later/, /run \/moveout status/],
  },
  {
    operation: 'Migrate Cluster in a hand-off, before its OBProxy',
    request: HAND_OFF,
    example: /before-obproxy/,
    precautions: [/[Tt]urn on Retain Cluster Information/],
  },
  {
    operation: 'Migrate Cluster in a hand-off, after its OBProxy',
    request: HAND_OFF,
    example: /obproxy-out/,
    precautions: [/obproxy_pay must be out first.*Migrate Cluster/, PROXY_STEPS],
  },
  {
    operation: 'Migrate Cluster with unreported OBProxies',
    request: /(click|with) Migrate Cluster/,
    example: /obproxies-unreported/,
    precautions: [RETAIN_IF_SERVED],
  },
  {
    operation: 'Migrate Cluster in a third OCP',
    request: THIRD_OCP,
    precautions: [/no other OCP lists and that run nothing else, not even a cluster that has moved out/],
  },
  {
    operation: 'the repair of a rejected move-out',
    request: /did not accept the move-out[\s\S]*Fix what/,
    precautions: [/Do not use Migrate Cluster in the console/],
  },
  {
    operation: 'the clearing of a Taking Over entry',
    request: /left over from an unfinished takeover|Advice\n.*as Taking Over/,
    precautions: [/do not delete (that|such an) entry/, /Do not use Migrate Cluster on/],
  },
  {
    operation: 'a release',
    request: /Open each cluster there/,
    precautions: [
      /only if the OCP that keeps the cluster shows its hosts as online/,
      /export the credentials .* write down their backup strategies/,
      /a standby before its primary/,
      /no host is checked/,
      RETAIN_IF_SERVED,
      /import the credentials/,
      /set up any missing backups/i,
    ],
  },
  {
    operation: "an OBProxy's move-out",
    request: /move the OBProxy first|Move the OBProxy out|OBProxy is moved out first|Migrate OBProxy Cluster/,
    precautions: [NO_RESTART, NOT_METADATA],
    pointer: PROXY_STEPS,
  },
  {
    operation: "the step of an OBProxy's move-out",
    request: /Migrate OBProxy Cluster/,
    precautions: [
      NOT_METADATA,
      NO_RESTART,
      /exactly those that run nothing else/,
      /Do not restart it before its takeover/,
      /Avoid server changes and switchovers/,
    ],
  },
  {
    operation: 'the move-out of an OBProxy that may serve the metadata cluster',
    request: /must move out first, but/,
    precautions: [/Do not move the OBProxy out/],
  },
  {
    operation: "the retry of someone else's task",
    request: /Task \d+ for .* has failed/,
    precautions: [
      /find out .*what it does/,
      /a deletion, or a move-out, which leaves the cluster without an OCP or backups/,
      /Retry it only if .* Otherwise, roll it back/,
    ],
  },
  {
    operation: "a standby's takeover after a release",
    request: /take over any standby/,
    example: /\(pair\)|form/,
    precautions: TAKEOVER,
  },
  {
    operation: 'Migrate Cluster for a pair',
    request: /open each (of these )?cluster/i,
    precautions: [/a standby before its primary/],
  },
  {
    operation: 'the move-out of an OBProxy that Moveout cannot see',
    request: /move the OBProxy first/,
    precautions: [NOT_METADATA],
  },
  {
    operation: "the reset of an OBProxy's own password",
    request: /reset it on the OBProxy's page/,
    precautions: [/Do not change the proxyro password instead/],
  },
  {
    operation: 'a check of an OBProxy that the source may depend on',
    request: /may reach its own data through/,
    precautions: [/Do not move the OBProxy out while .* separate connection/],
  },
  {
    operation: 'the repair of different SSH ports',
    request: /different SSH ports, so/,
    precautions: [/Give .* the same SSH port/],
  },
];

function listScreens({ request, example = /./ }: Pick<OperationCase, 'request' | 'example'>) {
  const screens = SCREENS.filter(({ name, text }) => example.test(name) && request.test(text));
  expect(screens, 'No screen asks for this operation.').not.toHaveLength(0);
  return screens;
}

describe('every screen that asks for', () => {
  it.each(OPERATIONS)('$operation has its precautions', ({ precautions, pointer, ...selection }) => {
    const omissions = listScreens(selection)
      .filter(({ text }) => !pointer?.test(text))
      .flatMap(({ name, text }) =>
        precautions
          .filter((precaution) => !precaution.test(text))
          .map((precaution) => `${name}: ${precaution}`),
      );

    expect(omissions).toEqual([]);
  });
});

describe('a precaution appears only where it applies', () => {
  it.each<{ title: string; request: RegExp; example?: RegExp; precaution: RegExp }>([
    {
      title: 'a hand-off without an OBProxy names none',
      request: HAND_OFF,
      example: /follow-up-hand-off|problem-host-offline/,
      precaution: /OBProx|Retain/,
    },
    {
      title: 'nothing is retained for an OBProxy that moves first',
      request: HAND_OFF,
      example: /obproxy-out/,
      precaution: /Retain/,
    },
    {
      title: 'an OBProxy that moves last need not be out',
      request: HAND_OFF,
      example: /before-obproxy/,
      precaution: /must be out first/,
    },
    { title: 'a third OCP is not left with its hosts', request: THIRD_OCP, precaution: /no host is checked/ },
    {
      title: 'a rejected takeover has no word about a move-out',
      request: /did not accept the takeover/,
      precaution: /Do not use Migrate Cluster in the console/,
    },
  ])('so $title', ({ precaution, ...selection }) => {
    const cautioned = listScreens(selection).filter(({ text }) => precaution.test(text));

    expect(cautioned.map(({ name }) => name)).toEqual([]);
  });
});
