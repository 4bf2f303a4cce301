import { HOSTING_PACKAGE_SETS, type PackageSet, ROLE_PACKAGE_SETS } from '#libs/contracts';
import type { MachineRole } from '#libs/domain';
import { PAIRING_TAG } from '../../load-balancing/services/node-address-rules.js';
import { livingPair } from '../../fleet/cluster/manager-pair.js';
import { livingReplica } from '../../storage/model/replica.js';
import { type Facts, listNodeAddresses, listServersOn, type NodeFacts } from './facts.js';
import { assignAddresses, type Host, type Layout, listDatabases, listSharedRoles, listStores } from './layout.js';
import { planMailAddress, planOverlay, planProviderCheck, planPublicServices, planSiteMove } from './plan-network.js';
import { install, MAIL_PAUSE, step, when } from './planned-step.js';
import { findNearAddress } from './public-addresses.js';
import type { PlannedStep } from './run.js';

const STORE_PAUSE = 'Requests to sites wait while the store is mounted again.';
const MANAGER_PAUSE = 'The panel and the API are unavailable while the manager restarts.';

const join = ({ id, name }: Host, role: MachineRole): PlannedStep =>
  step(`Add ${name} to the cluster`, { kind: 'joined', nodeId: id, name, role });
const READY = step('Check that each server can take over', { kind: 'ready' });

/** Lists the steps of a run. A step whose goal is already reached changes nothing. */
export function planSteps(facts: Facts, layout: Layout): PlannedStep[] {
  const { first, second, witness, lost, outageToleranceSeconds: seconds, advertMilliseconds } = layout;
  const removal = lost === null ? [] : planRemoval(facts, lost);
  const baseSets: PackageSet[] = ['voter', ...when<PackageSet>(layout.overlay !== null, 'overlay')];
  const witnessSteps = witness === null ? [] : [join(witness, 'witness'), install(witness, baseSets)];
  if (lost !== null && witness !== null) return [...removal, ...witnessSteps, ...planOverlay(facts, layout), READY];

  const roles = listSharedRoles(facts, first.id, second.id);
  const baseRoles = roles.filter((role) => role === 'director' || role === 'storage');
  const uses = assignAddresses(facts, first.id, layout.addresses);
  const addressOf = (id: string): string => uses.find((use) => use.id === id)?.address ?? 'a free address';
  const databases = listDatabases(facts, first.id);
  const sets: PackageSet[] = [
    ...baseSets,
    ...when<PackageSet>(roles.includes('director'), 'director-pair'),
    ...when<PackageSet>(listStores(facts, first.id).length > 0, 'store', 'store-replica'),
    ...when<PackageSet>(databases.length > 0, 'database', 'database-pair'),
  ];
  const servesSites = roles.includes('app-server') && facts.stores.length > 0;
  const siteSets = HOSTING_PACKAGE_SETS.filter((set) => servesSites && set !== 'store' && set !== 'database');
  const roleSets = ROLE_PACKAGE_SETS.filter((set) => roles.includes(set));
  const giveRoles = when(
    baseRoles.length > 0,
    step(`Give ${second.name} its roles: ${baseRoles.join(', ')}`, { kind: 'roles', roles: baseRoles }),
  );
  const providerCheck = planProviderCheck(facts, layout);
  return [
    ...removal,
    // Both hosts join before the long installations, because their keys expire.
    join(second, 'standby'),
    ...witnessSteps,
    install(first, sets),
    install(second, [...sets, ...siteSets, ...roleSets]),
    ...planOverlay(facts, layout),
    // The second server gets the provider's credentials as a director.
    ...when(providerCheck.length > 0, ...giveRoles, ...providerCheck),
    ...(seconds === null ? [] : [step(`Set the outage tolerance to ${seconds} s`, { kind: 'tolerance', seconds })]),
    step(
      `Pair the managers at ${addressOf('manager')}`,
      { kind: 'manager-pair', address: addressOf('manager') },
      MANAGER_PAUSE,
    ),
    ...when(providerCheck.length === 0, ...giveRoles),
    ...when(roles.includes('director'), step('Pair the directors', { kind: 'director-pair', advertMilliseconds })),
    ...planMailAddress(layout),
    ...planSites(
      facts,
      layout,
      roles.filter((role) => role !== 'director' && role !== 'storage'),
      addressOf,
    ),
    ...databases.map(({ id, name, spec }) =>
      step(
        `Pair the database service ${name} at ${addressOf(id)}`,
        { kind: 'database-pair', serviceId: id, address: addressOf(id) },
        spec.address === null ? 'New connections to the databases wait until the new address is up.' : undefined,
      ),
    ),
    ...planPublicServices(facts, layout),
    ...planTieBreaker(layout),
    ...when(!layout.skipDrill, ...planDrills(facts, layout, roles, addressOf)),
    ...planSiteMove(facts, layout),
    READY,
  ];
}

const planTieBreaker = ({ routerAddress: address }: Layout): PlannedStep[] =>
  address === null ? [] : [step(`Use the router ${address} as the tie-breaker`, { kind: 'tie-breaker', address })];

function planSites(
  facts: Facts,
  { first, second, storeDevice, replicationNetwork: network, mailAddress, overlay }: Layout,
  roles: readonly MachineRole[],
  addressOf: (id: string) => string,
): PlannedStep[] {
  const hasMail = facts.mail !== null && roles.includes('mail');
  const serve = ({ id, name }: Host): PlannedStep[] =>
    when(
      roles.length > 0,
      step(
        `Serve clients on ${name}: ${roles.join(', ')}`,
        { kind: 'serving', nodeId: id, roles },
        id === second.id && hasMail ? MAIL_PAUSE : undefined,
      ),
    );
  const [store] = listStores(facts, first.id);
  if (store === undefined) return [...serve(second), ...serve(first)];
  const { id: storeId, name } = store;
  const address = addressOf(storeId);
  const replicate = step(
    `Replicate the store ${name} at ${address}${network === null ? '' : `, over the network ${network}`}`,
    { kind: 'replica', storeId, address, device: storeDevice, ...(network !== null && { network }) },
    STORE_PAUSE,
  );
  const copy = step(`Copy the store ${name} to ${second.name}`, { kind: 'replica-in-sync', storeId });
  const nodeAddresses = when(first.roles.includes('director'), ...listNodeAddresses(facts, first.id));
  const paused = nodeAddresses.filter((one) => overlay === null && findNearAddress(first, second, one) === undefined);
  const own = nodeAddresses.filter((one) => !paused.includes(one)).join(' and ');
  const endDetour = step(
    "Stop balancing the server's own address",
    { kind: 'no-detour' },
    'Transfers that last for more than a minute are ended.',
  );
  const hasOldMailAddress = mailAddress !== null || facts.mail?.service.spec.formerAddress !== undefined;
  const returnMail = when(
    hasOldMailAddress,
    step(`Return the mail service to ${first.name}`, { kind: 'mail-returned' }, MAIL_PAUSE),
  );
  const hasDetour = facts.services.some(({ tags }) => tags.includes(PAIRING_TAG));
  // Sites use the disk of their own node directly until the store has had a replica.
  if (store.replica !== null || !roles.includes('app-server'))
    return [replicate, ...serve(second), ...serve(first), ...when(hasDetour, ...returnMail, endDetour), copy];
  return [
    ...serve(second),
    ...when(own !== '', step(`Balance ${own} to both servers`, { kind: 'detour' })),
    step(`Send all visitors to ${second.name}`, { kind: 'drained' }),
    step(
      `Stop the sites on ${first.name}`,
      { kind: 'not-serving' },
      [
        'Transfers and cron jobs that still run there are ended.',
        ...paused.map(
          (one) =>
            `Until the sites return, they do not answer at ${one}, because ${second.name} has no address in that network.`,
        ),
        ...when(hasMail, MAIL_PAUSE),
        ...when(hasOldMailAddress, 'Until mail returns, its old address refuses connections, and senders retry.'),
      ].join(' '),
    ),
    replicate,
    ...serve(first),
    ...returnMail,
    ...when(own !== '', endDetour),
    copy,
  ];
}

function planDrills(
  facts: Facts,
  { first, mailAddress }: Layout,
  roles: readonly MachineRole[],
  addressOf: (id: string) => string,
): PlannedStep[] {
  const drill = (what: string, address: string, impact: string): PlannedStep =>
    step(`Drill: move ${what} to the other server and back`, { kind: 'role-drill', address }, impact);
  return [
    ...when(
      roles.includes('director'),
      step('Drill: move the virtual IPs to the other server and back', { kind: 'director-drill' }),
    ),
    ...listDatabases(facts, first.id).map(({ id, name }) =>
      drill(
        `the database service ${name}`,
        addressOf(id),
        'Requests to the databases wait twice, and long connections are ended.',
      ),
    ),
    ...listStores(facts, first.id).map(({ id, name }) =>
      drill(`the store ${name}`, addressOf(id), 'Requests to sites wait twice.'),
    ),
    ...(facts.mail !== null &&
    roles.includes('mail') &&
    (mailAddress !== null || facts.mail.service.spec.prefixLength !== null)
      ? [drill('the mail service', mailAddress ?? facts.mail.service.spec.address, 'Mail clients reconnect twice.')]
      : []),
    drill('the manager', addressOf('manager'), MANAGER_PAUSE),
  ];
}

/** The dead node goes first, because its replacement often has the same name and address. */
function planRemoval(facts: Facts, { id: nodeId, name: nodeName }: NodeFacts): PlannedStep[] {
  const pair = livingPair(facts);
  return [
    ...listStores(facts, nodeId)
      .filter((store) => livingReplica(store) !== null)
      .map(({ id, name }) =>
        step(`Give up the copy of the store ${name} on ${nodeName}`, { kind: 'no-replica', storeId: id }, STORE_PAUSE),
      ),
    ...listDatabases(facts, nodeId).map(({ id, name }) =>
      step(`Take ${nodeName} out of the database service ${name}`, { kind: 'no-database-standby', serviceId: id }),
    ),
    ...when(
      pair?.primaryId === nodeId || pair?.secondaryId === nodeId,
      step(`Take ${nodeName} out of the manager pair`, { kind: 'no-manager-pair' }, MANAGER_PAUSE),
    ),
    step(`Remove ${nodeName} from the cluster`, { kind: 'removed', nodeId }),
  ];
}

const describeTwoVoters = (routerAddress: string | undefined): string =>
  routerAddress === undefined
    ? 'Without a witness, the servers cannot distinguish a dead partner from a cut cable. The manager, the store and the databases then need a fence device, the tie-breaker or your confirmation to fail over.'
    : `If both servers reach the router ${routerAddress} but not each other, both will write, and the writes of one are lost. A witness would rule that out, and would fail over about a minute sooner.`;

/** Lists what the run leaves to the admin. */
export function listNotes(facts: Facts, { first, second, witness, lost, routerAddress }: Layout): string[] {
  const ofLost = lost === null ? [] : [`Erase the disks of the old ${lost.name} before you connect that host again.`];
  if (lost !== null && witness !== null) return ofLost;
  const hasThirdVoter = facts.nodes.some(
    ({ id, report }) => id !== first.id && id !== second.id && report?.hasEtcd === true,
  );
  const foreign = facts.services.filter(
    (one) =>
      one.role === null && listServersOn([one], first.id).length > 0 && listServersOn([one], second.id).length === 0,
  );
  const elsewhere = [
    ...facts.stores
      .filter((one) => one.nodeId !== first.id && livingReplica(one) === null)
      .map(({ name }) => `store ${name}`),
    ...facts.databases
      .filter(
        ({ service: { spec } }) => spec.standbyNodeId === null && (spec.nodeId !== first.id || spec.external !== null),
      )
      .map(({ service }) => `database service ${service.name}`),
  ];
  return [
    ...when(witness === null && !hasThirdVoter, describeTwoVoters(routerAddress ?? facts.tieBreaker?.routerAddress)),
    ...when(hasThirdVoter && routerAddress !== null, 'The tie-breaker is not used while a third node votes.'),
    ...foreign.map(
      ({ name }) =>
        `The service ${name} uses your own software. Install it on ${second.name}, and add that node to the service.`,
    ),
    ...elsewhere.map((what) => `The ${what} is not on ${first.name}, and gets no second copy.`),
    `What you added to ${first.name} by hand, such as PHP extensions or mounts for backups, is not copied to ${second.name}.`,
    ...ofLost,
  ];
}
