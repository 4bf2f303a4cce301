import { SMS_PEER_PORT, type SmsSection, type SmsSettings } from '#libs/contracts';
import type { SpecEntity } from '../../../changes/kinds/spec.entity.js';
import type { ViewedMachine } from '../../../fleet/machine-documents/cluster-view.js';
import type { SmsAccountEntity } from '../accounts/account.entity.js';
import type { SmsBlockListEntity } from '../block-lists/block-list.entity.js';
import type { SmsKeywordEntity } from '../keywords/keyword.entity.js';
import type { SmsLinkEntity } from '../links/link.entity.js';
import { isMonitored, nodesOfPair, withPartners } from '../pairs/pair-modes.js';
import type { SmsPairEntity } from '../pairs/pair.entity.js';
import type { SmsRouteEntity } from '../routes/route.entity.js';

/** The complete desired state of SMS dispatch. */
export interface SmsView {
  readonly machines: readonly Pick<ViewedMachine, 'id' | 'name' | 'roles' | 'addresses' | 'isInMaintenance'>[];
  readonly virtualIps: ReadonlySet<string>;
  readonly journal: SmsSection['journal'];
  readonly settings: SmsSettings;
  readonly accounts: readonly SmsAccountEntity[];
  readonly links: readonly SmsLinkEntity[];
  readonly routes: readonly SmsRouteEntity[];
  readonly keywords: readonly SmsKeywordEntity[];
  readonly blockLists: readonly SmsBlockListEntity[];
  readonly pairs: readonly SmsPairEntity[];
}

const PATHS_MAX = 16;
const SPOOL_MESSAGES_MAX = 100_000;

export const isGateway = ({ roles }: Pick<ViewedMachine, 'roles'>): boolean => roles.includes('sms');

/**
 * Builds the configuration that every gateway receives. Disabled and deleted objects are left out, as are references to
 * them.
 */
export function smsSection(view: SmsView): SmsSection {
  const gateways = view.machines.filter(isGateway).map(({ id, name, addresses }) => {
    const own = addresses.map(({ address }) => address).filter((address) => !view.virtualIps.has(address));
    return { machineId: id, name, peer: { addresses: own.slice(0, PATHS_MAX), port: SMS_PEER_PORT } };
  });
  const nodes = new Set(gateways.map(({ machineId }) => machineId));
  const accounts = view.accounts.filter(({ spec }) => spec.enabled);
  const links = view.links.filter(({ spec }) => spec.enabled);
  const isIn = (objects: readonly SpecEntity[]): ((id: string) => boolean) => {
    const ids = new Set(objects.map(({ id }) => id));
    return (id) => ids.has(id);
  };
  const [isAccount, isLink] = [isIn(accounts), isIn(links)];
  const [linkSpecs, pairs] = [links.map(({ spec }) => spec), view.pairs.map(({ spec }) => spec)];
  return {
    journal: view.journal,
    gateways,
    spool: { mostMessages: SPOOL_MESSAGES_MAX },
    settings: view.settings,
    draining: view.machines.filter((one) => isGateway(one) && one.isInMaintenance).map(({ id }) => id),
    ...(pairs.some(isMonitored) ? { monitoredPairs: monitoredPairs(view) } : {}),
    accounts: accounts.map(({ id, name, spec: { enabled: _enabled, ...rest } }) => ({ id, name, ...rest })),
    links: links.flatMap(({ id, name, spec: { enabled: _enabled, ...rest } }) => {
      const nodeIds = withPartners(rest, linkSpecs, pairs).filter((node) => nodes.has(node));
      const heldBy = rest.heldBy !== null && nodes.has(rest.heldBy) ? rest.heldBy : null;
      // Omit a link whose nodes are all gone, because an empty node list would allow every gateway to hold it.
      return nodeIds.length === 0 && rest.nodeIds.length > 0 ? [] : [{ id, name, ...rest, nodeIds, heldBy }];
    }),
    routes: view.routes.flatMap(({ id, name, spec }) => {
      const leads = spec.links.filter(({ linkId }) => isLink(linkId));
      const accountIds = spec.accountIds.filter(isAccount);
      const isForNobody = accountIds.length === 0 && spec.accountIds.length > 0;
      return leads.length === 0 || isForNobody ? [] : [{ id, name, ...spec, links: leads, accountIds }];
    }),
    keywords: view.keywords.map(({ id, name, spec }) => ({ id, name, ...spec })),
    blockLists: view.blockLists.map(({ id, name, spec }) => ({ id, name, ...spec })),
  };
}

const monitoredPairs = ({ pairs, machines }: SmsView): SmsSection['monitoredPairs'] =>
  pairs
    .filter(({ spec }) => isMonitored(spec))
    .map(({ id, spec }) => ({
      id,
      servers: machines
        .filter((machine) => isGateway(machine) && nodesOfPair(spec).includes(machine.id))
        .map((machine) => ({
          machineId: machine.id,
          addresses: machine.addresses.slice(0, PATHS_MAX).map(({ address }) => address),
        })),
    }));
