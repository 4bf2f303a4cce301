import { ulid } from 'ulid';
import type { AgentConfig } from '#libs/config';
import type { AgentStatus } from '../control/agent-status.js';
import { askAgent } from '../control/control-server.js';
import { IdentityStore } from '../identity/identity.store.js';
import type { Membership } from '../identity/identity.js';
import { composeKeyMaker, composeOffers } from '../nodes/join/compose-join.js';
import { JOIN_API } from '../nodes/join/join-server.js';
import type { JoinOfferStore } from '../nodes/join/join-offer.store.js';
import type { OfferedKey } from '../nodes/join/join-key.maker.js';
import { PAGE_TOKEN_FILE } from '../nodes/join/local-page.js';
import { readMachineFacts } from '../machine/machine-facts.js';
import type { Clock } from '../shared/clock.js';
import { StateDirectory } from '../shared/state-directory.js';

export interface NewJoinKey extends OfferedKey {
  readonly hostname: string;
  readonly member: Membership | null;
  readonly directory: StateDirectory;
  readonly offers: JoinOfferStore;
}

/** Creates a join key for this server. Earlier keys become invalid unless `isBeside` is set. */
export async function newJoinKey(config: AgentConfig, clock: Clock, isBeside = false): Promise<NewJoinKey> {
  const directory = new StateDirectory(config.stateDir);
  await directory.prepare();
  const identity = new IdentityStore(directory, ulid);
  await identity.load();
  const machine = await readMachineFacts();
  const offers = composeOffers(directory, clock);
  const keys = composeKeyMaker({ config, identity, machine, clock }, offers);
  return { ...(await keys.make(isBeside)), hostname: machine.hostname, member: identity.member(), directory, offers };
}

/** Creates a join key and returns the text to print. */
export async function setup(config: AgentConfig, clock: Clock, asJson: boolean): Promise<string> {
  const { key, expiresAt, hostname, member, directory } = await newJoinKey(config, clock);
  if (asJson) return `${JSON.stringify({ key, expiresAt, memberOf: member?.clusterName ?? null })}\n`;
  const running = (await askAgent(config.controlSocket, 'GET', '/status')) as AgentStatus | null;
  const isRunning = running !== null;
  const closed = running?.failures.find(({ subject }) => subject === JOIN_API);
  const token = isRunning ? await directory.read(PAGE_TOKEN_FILE) : null;
  return [
    ...(member === null
      ? []
      : [
          `Note: this server is ${member.machineName} of cluster ${member.clusterName}; only that cluster can use the key.`,
          '',
        ]),
    `Join key of ${hostname}, valid for one use until ${expiresAt}:`,
    '',
    key,
    '',
    ...(config.roles.length === 0 ? [] : [`Suggested roles: ${config.roles.join(', ')}`, '']),
    'Copy the whole key (it is one line) and paste it on the manager, under Nodes, or run there:',
    '  directorate nodes test - --roles ROLES      and then      directorate nodes add - --roles ROLES',
    ...(token !== null && config.pagePort > 0
      ? ['', `Or open http://127.0.0.1:${config.pagePort}/#${token.trim()} in a browser on this server.`]
      : []),
    ...(closed === undefined ? [] : ['', `No manager can use the key yet: ${closed.message}`]),
    ...(isRunning ? [] : ['', 'The agent is not running yet. The key works once you start it: directorate-agent run']),
    '',
  ].join('\n');
}
