import { Option, type Command } from 'commander';
import { unwrap, type Schemas } from '#libs/api-client';
import { asControlledChange, controlledQuery, reportChange, type ControlledOptions } from '../../change.js';
import { UsageError } from '../../exit-codes.js';
import { many, wholeNumber } from '../../options.js';
import type { Column } from '../../output/table.js';
import type { Session, SessionOf } from '../../session.js';
import { nodeIdOf } from '../nodes/nodes.js';

const SETTINGS: readonly Column<Schemas['KernelSettingView']>[] = [
  { heading: 'NAME', cell: ({ name }) => name },
  { heading: 'KERNEL DEFAULT', cell: ({ kernelDefault }) => kernelDefault },
  { heading: 'OUR DEFAULT', cell: ({ hosting }) => hosting },
  { heading: 'MIN', cell: ({ min }) => min },
  { heading: 'MAX', cell: ({ max }) => max },
  { heading: 'REASON', cell: ({ reason }) => reason },
];

interface SetOptions extends ControlledOptions {
  readonly node?: string;
  readonly balancing?: 'on' | 'off';
  readonly tcpTimeout?: number;
  readonly tcpFinTimeout?: number;
  readonly udpTimeout?: number;
  readonly kernel?: string[];
  readonly sync?: string[];
  readonly failover?: 'on' | 'off';
  readonly failoverAdvert?: number;
  readonly failoverTransport?: 'unicast' | 'multicast';
  readonly failoverRouter?: number;
  readonly failoverVirtualMac?: 'on' | 'off';
  readonly failoverCheck?: 'on' | 'off';
}

/** Adds `director-settings show | update | kernel`. They apply to all directors, or to one with `--node`. */
export function addDirectorSettings(program: Command, sessionOf: SessionOf): void {
  const noun = program
    .command('director-settings')
    .description('configure timeouts, connection sync, failover and kernel settings');

  noun
    .command('show')
    .description('show the configured and the effective settings')
    .option('--node <name>', 'show the settings of one director')
    .action(async ({ node }: { readonly node?: string }, command: Command) => {
      const session = sessionOf(command);
      session.printer.show((await settingsOf(session, node)).body);
    });

  asControlledChange(noun.command('update'))
    .description('change director settings; omitted settings are kept')
    .option('--node <name>', 'change only this director')
    .addOption(new Option('--balancing <on|off>', 'start or stop the balancing of all services').choices(['on', 'off']))
    .option('--tcp-timeout <seconds>', 'idle timeout of TCP connections', wholeNumber)
    .option('--tcp-fin-timeout <seconds>', 'idle timeout of TCP connections after a FIN', wholeNumber)
    .option('--udp-timeout <seconds>', 'idle timeout of UDP flows', wholeNumber)
    .option(
      '--kernel <name=value>',
      'set a net.ipv4.vs sysctl, or reset it by omitting the value; may be repeated',
      many,
    )
    .option(
      '--sync <state:interface:id>',
      'run a connection sync daemon, such as master:eth1:7; may be repeated; "off" stops all',
      many,
    )
    .addOption(
      new Option('--failover <on|off>', 'whether virtual IPs fail over between directors').choices(['on', 'off']),
    )
    .option('--failover-advert <ms>', 'interval between VRRP advertisements', wholeNumber)
    .addOption(
      new Option('--failover-transport <transport>', 'how VRRP advertisements are sent').choices([
        'unicast',
        'multicast',
      ]),
    )
    .option(
      '--failover-router <id>',
      'VRRP router id of the first group of virtual IPs; further groups use the following ids',
      wholeNumber,
    )
    .addOption(
      new Option('--failover-virtual-mac <on|off>', 'whether a MAC address moves with the virtual IPs').choices([
        'on',
        'off',
      ]),
    )
    .addOption(
      new Option('--failover-check <on|off>', 'whether directors check that the router follows a failover').choices([
        'on',
        'off',
      ]),
    )
    .action(async (options: SetOptions, command: Command) => {
      const session = sessionOf(command);
      const { body, etag } = await settingsOf(session, options.node);
      const query = controlledQuery(options);
      const header = { 'If-Match': etag };
      const change = { spec: changeOf(options) };
      const { nodeId: id } = body;
      const answer =
        id === null
          ? await session.api.PATCH('/api/v1/director-settings', { params: { header, query }, body: change })
          : await session.api.PATCH('/api/v1/nodes/{id}/director-settings', {
              params: { path: { id }, header, query },
              body: change,
            });
      await reportChange(session, unwrap(answer).body, options);
    });

  noun
    .command('kernel')
    .description("list the kernel settings with Directorate's defaults and the reasons for them")
    .action(async (_options: unknown, command: Command) => {
      const session = sessionOf(command);
      session.printer.list(unwrap(await session.api.GET('/api/v1/kernel-settings')).body, SETTINGS);
    });
}

async function settingsOf(session: Session, node: string | undefined) {
  if (node === undefined) return unwrap(await session.api.GET('/api/v1/director-settings'));
  const path = { id: await nodeIdOf(session, node) };
  return unwrap(await session.api.GET('/api/v1/nodes/{id}/director-settings', { params: { path } }));
}

function changeOf(options: SetOptions): Schemas['DirectorSettingsChange'] {
  const { tcpTimeout, tcpFinTimeout, udpTimeout, kernel, sync, balancing } = options;
  const failover = failoverOf(options);
  const timeouts = {
    ...(tcpTimeout === undefined ? {} : { tcpSeconds: tcpTimeout }),
    ...(tcpFinTimeout === undefined ? {} : { tcpFinSeconds: tcpFinTimeout }),
    ...(udpTimeout === undefined ? {} : { udpSeconds: udpTimeout }),
  };
  return {
    ...(balancing === undefined ? {} : { isBalancingStopped: balancing === 'off' }),
    ...(Object.keys(timeouts).length === 0 ? {} : { timeouts }),
    ...(kernel === undefined ? {} : { kernel: Object.fromEntries(kernel.map(kernelOf)) }),
    ...(Object.keys(failover).length === 0 ? {} : { failover }),
    ...(sync === undefined ? {} : { sync: sync.join() === 'off' ? [] : sync.map(daemonOf) }),
  };
}

const failoverOf = ({
  failover,
  failoverAdvert: advertMilliseconds,
  failoverTransport: transport,
  failoverRouter: routerId,
  failoverVirtualMac,
  failoverCheck,
}: SetOptions): Schemas['FailoverSpec'] => ({
  ...(failover === undefined ? {} : { isEnabled: failover === 'on' }),
  ...(advertMilliseconds === undefined ? {} : { advertMilliseconds }),
  ...(transport === undefined ? {} : { transport }),
  ...(routerId === undefined ? {} : { routerId }),
  ...(failoverVirtualMac === undefined ? {} : { usesVirtualMac: failoverVirtualMac === 'on' }),
  ...(failoverCheck === undefined ? {} : { checksRouter: failoverCheck === 'on' }),
});

function kernelOf(text: string): [string, string | null] {
  const [, name, value] = /^([a-z0-9_]+)(?:=(.*))?$/.exec(text) ?? [];
  if (name === undefined) throw new UsageError(`--kernel expects name=value, not ${JSON.stringify(text)}.`);
  return [name, value === undefined || value === '' ? null : value];
}

function daemonOf(text: string): Schemas['SyncDaemonsSpec'][number] {
  const [, state, device, id] = /^(master|backup):([^:]+)(?::(\d+))?$/.exec(text) ?? [];
  if (state === undefined || device === undefined) {
    throw new UsageError(`--sync expects state:interface:id, such as master:eth1:7, not ${JSON.stringify(text)}.`);
  }
  return { state: state === 'backup' ? 'backup' : 'master', interface: device, syncId: Number(id ?? 0) };
}
