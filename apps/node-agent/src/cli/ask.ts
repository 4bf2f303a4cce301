import { parseJoinKey } from '#libs/join-key';
import type { AgentConfig } from '#libs/config';
import { DomainError } from '#libs/errors';
import { askAgent } from '../control/control-server.js';
import { askManager, Unanswered } from '../nodes/join/ask-manager.js';
import type { Clock } from '../shared/clock.js';
import { newJoinKey } from './setup.js';

export interface AskOptions {
  readonly managers: string | undefined;
  readonly fingerprint: string | undefined;
  readonly token: string | undefined;
}

/**
 * Creates a join key and sends it to the manager that the join command names. An admin then compares fingerprints on
 * the manager and approves the request.
 */
export async function requestToJoin(config: AgentConfig, clock: Clock, options: AskOptions): Promise<string> {
  const { managers = '', fingerprint = '', token = '' } = options;
  if (managers === '' || !/^[0-9a-f]{64}$/.test(fingerprint) || !/^dj_[A-Za-z0-9_-]{43}$/.test(token)) {
    throw new DomainError('invalid-input', 'The join command is incomplete', {
      hint: 'Copy the whole command from the manager: directorate-agent ask MANAGERS --fingerprint SHA256 --token TOKEN',
    });
  }
  const { key, offers } = await newJoinKey(config, clock, true);
  const { hostname, fingerprint: own, expiresAt, secret } = parseJoinKey(key, clock.now());
  // An earlier request may still be waiting for approval, so its key stays valid until this request has replaced it.
  const manager = await askManager({ managers: managers.split(','), fingerprint, token }, key).catch(
    async (error: unknown) => {
      if (!(error instanceof Unanswered)) await offers.withdraw(secret);
      throw error;
    },
  );
  await offers.keepOnly(secret);
  const isRunning = (await askAgent(config.controlSocket, 'GET', '/ping')) !== null;
  return [
    `${hostname} sent a join request to the manager at ${manager}. Approve it there, under Nodes, before ${expiresAt}.`,
    'Approve it only if the manager shows this fingerprint (it is not secret):',
    '',
    `  ${(own.match(/.{1,4}/g) ?? []).join(' ')}`,
    '',
    ...(isRunning
      ? []
      : ['The agent is not running yet. Start it so that the manager can reach it: directorate-agent run', '']),
  ].join('\n');
}
