import type { Schemas } from '#libs/api-client/browser';
import { buildCheck, toCheckDraft, isValidCheck, NO_CHECK, type CheckDraft } from '../checks/checks.js';
import { type Balancing, persistenceOf, type Policy } from '../inheritance.js';
import { splitList, parsePorts, formatPorts } from '../ports.js';

type Template = Schemas['ServiceTemplateView'];
export type TemplateName = Schemas['ServiceTemplateName'];
type Protocol = Schemas['Protocol'];

/** A real server for the new service: a node, or an address outside the cluster. */
export interface ServerDraft {
  readonly nodeId: string | null;
  /** The node's name, or the address of an external server. */
  readonly name: string;
  readonly isEnabled: boolean;
  readonly weight: string;
  readonly method: Schemas['ForwardingMethod'];
  /** The server's own port, or empty to use the service's port. Only masquerading can change the port. */
  readonly port: string;
}

/** The wizard's form state, as the user typed it. */
export interface ServiceDraft extends Balancing {
  readonly template: TemplateName;
  readonly name: string;
  readonly protocol: Protocol;
  readonly port: string;
  readonly toPort: string;
  /** The ports of a multi-port service, such as `80, 443, udp/50000-50100`. */
  readonly ports: string;
  readonly mark: string;
  readonly family: Schemas['AddressFamily'];
  readonly address: string;
  readonly isNewAddress: boolean;
  /** The existing virtual IPs selected for a multi-port service. `newAddresses` holds the typed new ones. */
  readonly chosenAddresses: readonly string[];
  readonly newAddresses: string;
  /**
   * The addresses that the user chose to use although another host already has them, in the format of `addressesKey`.
   */
  readonly insistsOn: string | null;
  readonly check: CheckDraft;
  /** Until the user changes the check, the checks of the policy take precedence over that of the template. */
  readonly isCheckChosen: boolean;
  /** What follows from the policy and the cluster; see `withPolicy`. */
  readonly inheritedChecks: number | null;
  readonly usualMethod: ServerDraft['method'];
  readonly failoverScheduler: Schemas['Scheduler'] | null;
  readonly schedulerFlags: readonly Schemas['SchedulerFlag'][];
  readonly servers: readonly ServerDraft[];
}

/** The default health check when only the protocol is known: a TCP connect for TCP, otherwise no check. */
const defaultCheck = (protocol: Protocol): CheckDraft => (protocol === 'tcp' ? { ...NO_CHECK, kind: 'tcp' } : NO_CHECK);

const hasDefaultCheck = ({ check, protocol }: ServiceDraft): boolean =>
  JSON.stringify(check) === JSON.stringify(defaultCheck(protocol));

export const EMPTY_DRAFT: ServiceDraft = {
  template: 'custom-port',
  name: '',
  protocol: 'tcp',
  port: '',
  toPort: '',
  ports: '',
  mark: '',
  family: 'ipv4',
  address: '',
  isNewAddress: false,
  chosenAddresses: [],
  newAddresses: '',
  insistsOn: null,
  policy: null,
  scheduler: null,
  persistence: null,
  isCheckChosen: false,
  inheritedChecks: null,
  usualMethod: 'direct-routing',
  failoverScheduler: null,
  schedulerFlags: [],
  servers: [],
  check: defaultCheck('tcp'),
};

interface TemplateSpec {
  readonly protocol?: Protocol;
  readonly port?: number;
  readonly ports?: readonly string[];
  readonly persistence?: { readonly timeoutSeconds: number };
  readonly health?: { readonly checks?: Schemas['HealthCheckSpec'][] };
}

/** Returns an unused service name: `http`, or `http-2` if `http` already exists. */
function freeName(name: string, taken: readonly string[]): string {
  const names = [name, ...taken.map((_other, index) => `${name}-${index + 2}`)];
  return names.find((one) => !taken.includes(one)) ?? name;
}

/** Applies a template to the draft. The service is named after the template unless the user has typed a name. */
export function withTemplate(
  draft: ServiceDraft,
  { name, spec, asks }: Template,
  taken: readonly string[] = [],
): ServiceDraft {
  const filled: TemplateSpec = spec;
  const [check = null] = filled.health?.checks ?? [];
  const plain = asks.includes('port') || asks.includes('ports') ? defaultCheck('tcp') : NO_CHECK;
  const isOwnName = draft.name !== '' && draft.name.replace(/-\d+$/, '') !== draft.template;
  return {
    ...draft,
    template: name,
    name: isOwnName ? draft.name : freeName(name, taken),
    protocol: filled.protocol ?? 'tcp',
    port: filled.port === undefined ? '' : String(filled.port),
    ports: formatPorts(filled.ports ?? []),
    persistence: filled.persistence?.timeoutSeconds ?? null,
    isCheckChosen: false,
    check: check === null ? plain : toCheckDraft(check),
  };
}

/** Changes the draft's protocol. A check that is still the default is replaced by the new protocol's default. */
export function withProtocol(draft: ServiceDraft, protocol: Protocol): ServiceDraft {
  return { ...draft, protocol, ...(hasDefaultCheck(draft) ? { check: defaultCheck(protocol) } : {}) };
}

/** Adds what the service will get from its policy, and from a cluster whose directors fail over to each other. */
export function withPolicy(draft: ServiceDraft, policy: Policy | undefined, isPaired: boolean): ServiceDraft {
  const isUnchosen = draft.scheduler === null && draft.policy === null && policy?.spec.scheduler === 'wlc';
  const flags = persistenceOf(draft, policy) === 0 ? (['mh-fallback', 'mh-port'] as const) : (['mh-fallback'] as const);
  return {
    ...draft,
    usualMethod: policy?.spec.forwardingMethod ?? 'direct-routing',
    failoverScheduler: isPaired && isUnchosen ? 'mh' : null,
    schedulerFlags: isPaired && draft.scheduler === 'mh' ? flags : [],
    inheritedChecks:
      draft.isCheckChosen || draft.template === 'dns' ? null : (policy?.spec.health?.checks.length ?? null),
  };
}

/** Whether the template creates several services at once. */
export const createsSeveral = ({ template }: ServiceDraft): boolean => template === 'dns' || template === 'port-range';
/** Whether the template creates a single service with several ports and virtual IPs. */
export const isMultiPort = ({ template }: Pick<ServiceDraft, 'template'>): boolean =>
  template === 'web' || template === 'ftp-passive' || template === 'ports';
/** Strips a prefix length, so that an address copied from a list, such as `192.0.2.80/24`, is accepted too. */
const stripPrefixLength = (address: string): string => address.trim().replace(/\/\d{1,3}$/, '');
export const addressOf = ({ address }: ServiceDraft): string => stripPrefixLength(address);
export const addressesOf = ({ chosenAddresses, newAddresses }: ServiceDraft): string[] => [
  ...new Set([...chosenAddresses, ...splitList(newAddresses).map(stripPrefixLength)]),
];
/** Identifies the draft's addresses, so that "use anyway" must be confirmed again after they change. */
export const addressesKey = (draft: ServiceDraft): string =>
  (isMultiPort(draft) ? addressesOf(draft) : [addressOf(draft)]).join();
export const isByMark = ({ template }: ServiceDraft): boolean => template === 'firewall-mark';

const isPort = (text: string): boolean => /^\d{1,5}$/.test(text) && Number(text) <= 65_535;
/** Whether the field is filled in but is not a valid port. */
export const isInvalidPort = (text: string): boolean => text !== '' && !isPort(text);
const isWeight = (text: string): boolean => /^\d{1,10}$/.test(text);

/**
 * An input that is required before the draft can be previewed. Each value is also the key of its message in the texts.
 */
export type Missing = 'name' | 'mark' | 'ports' | 'port' | 'address' | 'check' | 'weight' | 'serverPort';

function findMissingEndpoint(draft: ServiceDraft): Missing | null {
  if (isByMark(draft)) return /^[1-9]\d{0,9}$/.test(draft.mark) ? null : 'mark';
  if (isMultiPort(draft)) {
    const { ports, wrong } = parsePorts(draft.ports);
    if (ports.length === 0 || wrong !== null) return 'ports';
    return addressesOf(draft).length === 0 ? 'address' : null;
  }
  if (!isPort(draft.port) || (draft.template === 'port-range' && !isPort(draft.toPort))) return 'port';
  return addressOf(draft) === '' ? 'address' : null;
}

/** Returns the first missing input, or null if the draft is complete enough for the manager to validate it. */
export function findMissingInput(draft: ServiceDraft): Missing | null {
  if (draft.name.trim() === '') return 'name';
  const place = findMissingEndpoint(draft);
  if (place !== null) return place;
  if (!isValidCheck(draft.check)) return 'check';
  const chosen = draft.servers.filter(({ isEnabled }) => isEnabled);
  if (!chosen.every(({ weight }) => isWeight(weight))) return 'weight';
  return chosen.some(({ port }) => isInvalidPort(port)) ? 'serverPort' : null;
}

/** Returns a server's node or address, forwarding method and port in the API's format. */
export const serverTarget = ({ nodeId, name, method, port }: ServerDraft): Schemas['CreateRealServer']['spec'] => ({
  ...(nodeId === null ? { address: name } : { nodeId }),
  forwardingMethod: method,
  ...(method === 'masquerading' && port !== '' ? { port: Number(port) } : {}),
});

/** Whether the request must name the check. Otherwise the service gets that of its policy, or the same by default. */
function isCheckOwn(draft: ServiceDraft): boolean {
  // The DNS template brings its own checks, one for the UDP service and one for the TCP service.
  if (draft.template === 'dns' || draft.inheritedChecks !== null) return false;
  return draft.isCheckChosen || isMultiPort(draft) || !hasDefaultCheck(draft);
}

/** Leaves out each setting that the service inherits. */
export function settingsOf(draft: ServiceDraft): Schemas['VirtualServiceSettings'] {
  const { policy, scheduler, schedulerFlags, persistence } = draft;
  const check = buildCheck(draft.check);
  return {
    ...(policy !== null && { policy }),
    ...(scheduler !== null && { scheduler }),
    ...(schedulerFlags.length > 0 && { schedulerFlags: [...schedulerFlags] }),
    ...(persistence !== null && { persistence: persistence === 0 ? null : { timeoutSeconds: persistence } }),
    ...(isCheckOwn(draft) && { health: { checks: check === null ? [] : [check] } }),
  };
}

export function serversOf({ servers }: ServiceDraft): Schemas['CreateRealServer'][] {
  return servers
    .filter(({ isEnabled }) => isEnabled)
    .map((server) => ({ spec: { ...serverTarget(server), weight: Number(server.weight) } }));
}

function endpointSpec(draft: ServiceDraft): Schemas['VirtualServiceSpec'] {
  if (isByMark(draft)) return { kind: 'firewall-mark', mark: Number(draft.mark), family: draft.family };
  if (isMultiPort(draft)) return { kind: 'ports', ports: parsePorts(draft.ports).ports, addresses: addressesOf(draft) };
  return { protocol: draft.protocol, address: addressOf(draft), port: Number(draft.port) };
}

export function hasNewAddress(draft: ServiceDraft): boolean {
  if (isMultiPort(draft)) return splitList(draft.newAddresses).length > 0;
  return draft.isNewAddress && !isByMark(draft);
}

/** The body of POST /virtual-services. */
export function serviceBody(draft: ServiceDraft, isEnabled: boolean): Schemas['CreateVirtualService'] {
  return {
    name: draft.name.trim(),
    ...(hasNewAddress(draft) ? { createAddress: true } : {}),
    spec: { ...endpointSpec(draft), ...settingsOf(draft), ...(isEnabled ? {} : { enabled: false }) },
    realServers: serversOf(draft),
  };
}

/** The body of POST /virtual-services/from-template, for templates that create several services. */
export function templateBody(draft: ServiceDraft, isEnabled: boolean): Schemas['CreateFromTemplate'] {
  return {
    name: draft.name.trim(),
    template: draft.template,
    address: addressOf(draft),
    ...(draft.isNewAddress ? { createAddress: true } : {}),
    ...(draft.template === 'port-range'
      ? { protocol: draft.protocol, fromPort: Number(draft.port), toPort: Number(draft.toPort) }
      : {}),
    spec: { ...settingsOf(draft), ...(isEnabled ? {} : { enabled: false }) },
    realServers: serversOf(draft),
  };
}
