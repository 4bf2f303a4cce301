import { Option, type Command } from 'commander';
import type { Schemas } from '#libs/api-client';
import { UsageError } from '../../exit-codes.js';
import { commaList, wholeNumber } from '../../options.js';
import { changeChecks, type Check, type CheckOptions } from './check-options.js';

/** The settings of a virtual service on the command line. */
export interface ServiceOptions extends CheckOptions {
  readonly scheduler?: Schemas['Scheduler'];
  readonly schedulerFlags?: string[];
  readonly persistence?: string;
  readonly persistencePrefix?: number;
  readonly onePacket?: boolean;
  readonly onFailure?: 'auto' | 'quiesce' | 'remove';
  readonly policy?: string;
  readonly directors?: string[];
  readonly quorum?: number;
  readonly slowStart?: number;
  readonly enable?: boolean;
  readonly disable?: boolean;
}

export function asServiceSettings(command: Command): Command {
  return command
    .option('--scheduler <name>', 'scheduling algorithm: rr wrr lc wlc lblc lblcr dh sh mh sed nq fo ovf twos')
    .option('--scheduler-flags <flags>', 'for sh and mh, such as sh-port,sh-fallback', commaList)
    .option('--persistence <seconds>', 'send a client to the same server for this long; "off" disables it')
    .option(
      '--persistence-prefix <bits>',
      'treat clients in the same network of this prefix length as one client',
      wholeNumber,
    )
    .option('--one-packet', 'UDP: schedule each packet separately')
    .option('--check <kind>', 'health check: none tcp udp icmp http https smtp imap pop3 ftp dns ldap mysql …')
    .option('--check-port <port>', "port to check, if it differs from the server's", wholeNumber)
    .option('--check-interval <ms>', 'interval between probes', wholeNumber)
    .option('--check-timeout <ms>', 'timeout of a probe', wholeNumber)
    .option('--rise <count>', 'consecutive successful probes before a server is up', wholeNumber)
    .option('--fall <count>', 'consecutive failed probes before a server is down', wholeNumber)
    .addOption(
      new Option(
        '--on-failure <action>',
        'quiesce: set weight 0; remove: delete from the IPVS table; auto: remove for UDP and dead hosts',
      ).choices(['auto', 'quiesce', 'remove']),
    )
    .option(
      '--check-spec <json>',
      'a complete check as JSON, such as {"kind":"http","target":"/healthz"}; may be repeated',
      many,
    )
    .option('--policy <name>', 'the policy that supplies omitted settings; "default" uses the cluster default')
    .option('--directors <ids>', 'comma-separated ids of the directors that balance the service, or "all"', commaList)
    .option('--quorum <weight>', 'minimum total weight of healthy servers; 0 disables it', wholeNumber)
    .option(
      '--slow-start <seconds>',
      'time over which a recovered server ramps up to its weight; 0 disables it',
      wholeNumber,
    )
    .option('--enable', "add the service to the directors' IPVS tables")
    .option('--disable', "remove the service from the directors' IPVS tables");
}

const FORMS = 'tcp/192.0.2.80:80, udp/[2001:db8::80]:53, tcp/192.0.2.80:80,443,8000-8999 or fwmark/7/ipv4';

/** Options that combine several ports or virtual IPs into one service. */
export interface PlaceOptions {
  readonly ports?: string[];
  readonly addresses?: string[];
}

export const asPorts = (command: Command): Command =>
  command.option(
    '--ports <list>',
    'ports and ranges to balance as one service, such as tcp/80,tcp/443,udp/443',
    commaList,
  );

/** Parses comma-separated virtual IPs into `address` if there is one, or `addresses` if there are several. */
export function placeOf(text: string): Pick<Schemas['VirtualServiceSpec'], 'address' | 'addresses'> {
  const addresses = text.split(',').map((one) => one.replace(/^\[(.*)\]$/, '$1'));
  return addresses.length === 1 ? { address: addresses[0] ?? '' } : { addresses };
}

/**
 * Parses a service such as `tcp/192.0.2.80:80`, `sctp/[2001:db8::1]:5060`, `tcp/192.0.2.80,192.0.2.81:80,443` or
 * `fwmark/7/ipv6`.
 */
export function nameOfService(text: string): Schemas['VirtualServiceSpec'] {
  const byMark = /^fwmark\/(\d+)\/(ipv4|ipv6)$/.exec(text);
  if (byMark !== null) {
    return { kind: 'firewall-mark', mark: Number(byMark[1]), family: byMark[2] === 'ipv6' ? 'ipv6' : 'ipv4' };
  }
  const byAddress = /^(tcp|udp|sctp)\/((?:\[[^\]]+\]|[^:[\]])+):(\d+(?:-\d+)?(?:,\d+(?:-\d+)?)*)$/.exec(text);
  if (byAddress === null) {
    throw new UsageError(`${JSON.stringify(text)} is not a valid service. Use a form such as ${FORMS}.`);
  }
  const [, protocol = '', addresses = '', ports = ''] = byAddress;
  const place = placeOf(addresses);
  if (place.address === undefined || !/^\d+$/.test(ports)) {
    return { ...place, ports: ports.split(',').map((one) => `${protocol}/${one}`) };
  }
  return { protocol: protocol as Schemas['Protocol'], address: place.address, port: Number(ports) };
}

/** Builds a patch from the options that were given, so that all other settings are kept. */
export function serviceSettings(
  options: ServiceOptions,
  presentChecks: readonly Check[] = [],
): Schemas['VirtualServiceSpecPatch'] {
  const health = healthOf(options, presentChecks);
  return {
    ...(options.scheduler === undefined ? {} : { scheduler: options.scheduler }),
    // The cast is safe because the API validates the value.
    ...(options.schedulerFlags === undefined
      ? {}
      : { schedulerFlags: options.schedulerFlags as Schemas['SchedulerFlag'][] }),
    ...(options.persistence === undefined ? {} : { persistence: persistenceOf(options.persistence, options) }),
    ...(options.onePacket === undefined ? {} : { onePacket: options.onePacket }),
    ...(health === null ? {} : { health }),
    ...poolOf(options),
    ...(options.policy === undefined ? {} : { policy: options.policy === 'default' ? null : options.policy }),
    ...(options.directors === undefined
      ? {}
      : { directorIds: options.directors.join() === 'all' ? null : options.directors }),
    ...(options.enable === true ? { enabled: true } : {}),
    ...(options.disable === true ? { enabled: false } : {}),
  };
}

function persistenceOf(text: string, { persistencePrefix }: ServiceOptions): Schemas['PersistenceSpec'] | null {
  if (text === 'off') return null;
  const timeoutSeconds = Number(text);
  if (!Number.isInteger(timeoutSeconds))
    throw new UsageError('--persistence expects a whole number of seconds, or "off".');
  return { timeoutSeconds, ...(persistencePrefix === undefined ? {} : { prefixLength: persistencePrefix }) };
}

/** Commander parser for an option that may be repeated. */
const many = (value: string, before: string[] = []): string[] => [...before, value];

function poolOf({ quorum, slowStart }: ServiceOptions): { pool?: Schemas['PoolPolicySpec'] } {
  if (quorum === undefined && slowStart === undefined) return {};
  return {
    pool: {
      ...(quorum === undefined ? {} : { quorum: quorum === 0 ? null : { weight: quorum } }),
      ...(slowStart === undefined ? {} : { slowStart: slowStart === 0 ? null : { seconds: slowStart } }),
    },
  };
}

function healthOf(options: ServiceOptions, present: readonly Check[]): Schemas['ServiceHealthSpec'] | null {
  const { onFailure } = options;
  const checks = changeChecks(options, present);
  if (onFailure === undefined) return checks === undefined ? null : { checks };
  return { checks: checks ?? (present.length > 0 ? [...present] : [{ kind: 'tcp' }]), onFailure };
}
