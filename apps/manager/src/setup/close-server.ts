import { type ApiClient, unwrap } from '#libs/api-client';
import { KEPT_PURPOSE } from '#libs/contracts';
import { poll } from './api-steps.js';
import type { PrintLine } from './print-line.js';

const readStatus = async (api: ApiClient) => unwrap(await api.GET('/api/v1/firewall-status')).body;

/**
 * Turns the firewall on in a cluster that has no nodes yet. Nothing is in effect then, so the change can be confirmed at
 * once. A cluster that has nodes, or settings for its firewall, keeps what its admin has chosen.
 */
export async function turnFirewallOn(api: ApiClient): Promise<void> {
  if ((await readStatus(api)).nodes.length > 0) return;
  if (unwrap(await api.GET('/api/v1/firewalls')).body.items.length === 0) {
    const body = { name: 'cluster', spec: { enabled: true, keepListeners: true } };
    unwrap(await api.POST('/api/v1/firewalls', { body }));
  }
  const { unconfirmedRevision: number } = await readStatus(api);
  if (number !== null) unwrap(await api.POST('/api/v1/revisions/{number}/confirm', { params: { path: { number } } }));
}

export async function showFirewall(api: ApiClient, print: PrintLine): Promise<void> {
  const { enabled, nodes } = await poll('The firewall is not in effect', async () => {
    const status = await readStatus(api);
    return status.enabled && status.nodes.some(({ state }) => state === 'applying') ? null : status;
  });
  if (!enabled) print('Firewall      off; "directorate firewall enable" turns it on');
  for (const { name, state, reason, rules } of enabled ? nodes : []) {
    const open = rules.filter(({ purpose }) => purpose === 'SSH' || purpose === KEPT_PURPOSE);
    const detail =
      reason ?? `SSH and what was already listening stay open: ${open.flatMap(({ ports }) => ports).join(', ')}`;
    print(`Firewall      ${name}: ${state}. ${detail}`);
  }
}
