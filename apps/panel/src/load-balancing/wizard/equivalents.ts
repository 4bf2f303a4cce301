import type { Schemas } from '#libs/api-client/browser';
import {
  addressesOf,
  addressOf,
  hasNewAddress,
  isByMark,
  createsSeveral,
  isMultiPort,
  templateBody,
  serverTarget,
  serviceBody,
  settingsOf,
  type ServiceDraft,
} from './draft.js';
import { parsePorts } from '../ports.js';

/** Quotes an argument for a POSIX shell if it contains special characters. */
export const shellQuote = (word: string): string =>
  /^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", `'\\''`)}'`;

const bracketed = (address: string): string => (address.includes(':') ? `[${address}]` : address);

function endpointArguments(draft: ServiceDraft): string[] {
  if (isByMark(draft)) return [`fwmark/${draft.mark}/${draft.family}`];
  if (isMultiPort(draft)) return [addressesOf(draft).join(','), '--ports', parsePorts(draft.ports).ports.join(',')];
  return [`${draft.protocol}/${bracketed(addressOf(draft))}:${draft.port}`];
}

function settingArguments(draft: ServiceDraft): string[] {
  const { policy, scheduler, schedulerFlags, persistence, health } = settingsOf(draft);
  const [check] = health?.checks ?? [];
  const checkArguments = check === undefined ? ['--check', 'none'] : ['--check-spec', JSON.stringify(check)];
  return [
    ...(typeof policy === 'string' ? ['--policy', policy] : []),
    ...(scheduler === undefined ? [] : ['--scheduler', scheduler]),
    ...(schedulerFlags === undefined ? [] : ['--scheduler-flags', schedulerFlags.join()]),
    ...(persistence === undefined ? [] : ['--persistence', String(persistence?.timeoutSeconds ?? 'off')]),
    ...(health === undefined ? [] : checkArguments),
  ];
}

/** Returns the equivalent CLI commands: one that adds the service, then one for each real server. */
export function asCommands(draft: ServiceDraft, isEnabled: boolean): string | null {
  // The CLI creates only one service per command.
  if (createsSeveral(draft)) return null;
  const name = draft.name.trim();
  const service = [
    'directorate',
    'virtual-services',
    'add',
    name,
    ...endpointArguments(draft),
    ...settingArguments(draft),
    ...(hasNewAddress(draft) ? ['--create-address'] : []),
    ...(isEnabled ? [] : ['--disable']),
  ];
  const chosen = draft.servers.filter((server) => server.isEnabled);
  const servers = chosen.map((server) => {
    const { port } = serverTarget(server);
    return [
      'directorate',
      'real-servers',
      'add',
      name,
      server.nodeId === null ? '--address' : '--node',
      server.name,
      '--method',
      server.method,
      '--weight',
      server.weight,
      ...(port === undefined ? [] : ['--port', String(port)]),
    ];
  });
  return [service, ...servers].map((words) => words.map(shellQuote).join(' ')).join('\n');
}

/** Returns the API request that the wizard sends for this draft. */
export function requestOf(draft: ServiceDraft, isEnabled: boolean): { path: string; body: object } {
  if (createsSeveral(draft))
    return { path: '/api/v1/virtual-services/from-template', body: templateBody(draft, isEnabled) };
  return { path: '/api/v1/virtual-services', body: serviceBody(draft, isEnabled) };
}

/** Returns the equivalent curl command, which authenticates with an API token. */
export function asCurl(draft: ServiceDraft, isEnabled: boolean, origin: string): string {
  const { path, body } = requestOf(draft, isEnabled);
  return [
    `curl -X POST ${shellQuote(origin + path)} \\`,
    `  -H "Authorization: Bearer $DIRECTORATE_TOKEN" \\`,
    `  -H 'Content-Type: application/json' \\`,
    `  -d ${shellQuote(JSON.stringify(body))}`,
  ].join('\n');
}

/** Returns the `ipvsadm` commands that would make the same change on a director manually. */
export function asIpvsadm(plan: readonly Schemas['MachinePlanView'][]): string {
  const lines = plan.flatMap(({ steps }) => steps.map(({ command }) => command));
  return [...new Set(lines.filter((line) => line.startsWith('ipvsadm ')))].join('\n');
}
