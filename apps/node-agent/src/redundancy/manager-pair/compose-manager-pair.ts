import type { AgentConfig } from '#libs/config';
import {
  type MachineReport,
  type MachineState,
  type ObservedManagerPair,
  PAIR_DATABASE_PORT,
  type PairExamination,
} from '#libs/contracts';
import { messageOf } from '#libs/errors';
import { nodeServerName } from '#libs/pki';
import type { RoleDriver } from '#libs/redundancy';
import type { Membership } from '../../identity/identity.js';
import type { MachinePart } from '../../machine-state/part.js';
import type { RunningProgram } from '../../daemons/running-program.js';
import type { Clock } from '../../shared/clock.js';
import type { Log } from '../../shared/log.js';
import { oneLine } from '../../shared/one-line.js';
import { connectionTo } from './database-settings.js';
import { examine } from './examine.js';
import { ManagerDriver } from './manager-driver.js';
import { type Pair, PairMachine, type PairMachineOptions } from './pair-machine.js';
import { QueueWatch } from './queue-watch.js';
import { digestSharedSettings } from './shared-settings.js';

interface PairContext extends Pick<PairMachineOptions, 'onService'> {
  readonly config: Pick<AgentConfig, 'pairDir' | 'managerSettingsFile'>;
  readonly clock: Clock;
  readonly log: Log;
}

interface MemberContext extends PairContext {
  readonly member: () => Membership | null;
  readonly lostMajority: () => string | null;
}

export interface ManagerPair {
  readonly part: MachinePart;
  readonly driver: RoleDriver & Pick<ManagerDriver, 'unservedMs' | 'upgradeDatabase'>;
  load(): Promise<void>;
  /**
   * Returns the document to apply, with the quorum IP added if this node has continued alone. Such a node must assign
   * the quorum IP before any manager can order it to.
   */
  adjust(document: MachineState | null): MachineState | null;
  examine(): Promise<PairExamination>;
  programs(): Promise<RunningProgram[]>;
  report(): Pick<MachineReport, 'managerPair'>;
}

const COPIES_REPORTED = 16;
const INSPECT_MS = 10_000;

export const pairMachineOf = ({ config, clock, log, onService }: PairContext): PairMachine =>
  new PairMachine({
    dir: config.pairDir,
    managerSettingsFile: config.managerSettingsFile,
    listenAddress: '*',
    port: PAIR_DATABASE_PORT,
    clock,
    log,
    onService,
  });

/** Returns the connection string for the partner's PostgreSQL; null if there is no partner. */
export function sourceIn(document: MachineState | null, { database }: PairMachine): string | null {
  const partner = document?.sections?.managerPair?.partner ?? null;
  if (document === null || partner === null) return null;
  const serverName = nodeServerName(partner.machineId, document.clusterId);
  return connectionTo({ serverName, addresses: partner.addresses }, database.place);
}

function withoutRole(document: MachineState, roleId: string): MachineState {
  const section = document.sections?.writerRoles;
  const role = section?.roles.find(({ id }) => id === roleId);
  if (section === undefined || role === undefined) return document;
  const carried = role.addresses.map((one) => ({ ...one, purpose: 'quorum-ip' as const, announce: true }));
  const writerRoles = { ...section, roles: section.roles.filter((one) => one !== role) };
  return {
    ...document,
    addresses: [...document.addresses, ...carried],
    sections: { ...document.sections, writerRoles },
  };
}

export function composeManagerPair(context: MemberContext): ManagerPair {
  const machine = pairMachineOf(context);
  const adjusted = new WeakMap<MachineState, MachineState>();
  let document: MachineState | null = null;
  let keptCopies: string[] = [];
  let failure: string | null = null;
  let isSettling = false;
  let facts: Omit<ObservedManagerPair, 'keptCopies'> = {};
  let inspectAtMs = 0;

  const pair = (): Pair | null => {
    const [section, member, source] = [document?.sections?.managerPair, context.member(), sourceIn(document, machine)];
    if (section === undefined || section.partner === null || member === null || source === null) return null;
    return { ...section, partner: section.partner, member, source };
  };
  const driver = new ManagerDriver(machine, pair, context.clock, context.log, context.lostMajority);
  // Runs in the background, because database operations can take minutes.
  const settle = async (): Promise<void> => {
    if (isSettling || machine.state.current() === null) return;
    isSettling = true;
    failure = await driver.settle(() => document?.sections?.managerPair).then(() => null, messageOf);
    keptCopies = (await machine.database.kept()).slice(0, COPIES_REPORTED);
    isSettling = false;
  };
  const inspectManager = async (): Promise<void> => {
    if (machine.state.current() === null || context.clock.monotonicMs() < inspectAtMs) return;
    inspectAtMs = context.clock.monotonicMs() + INSPECT_MS;
    const { manager } = machine;
    const [config, readiness] = await Promise.all([manager.config(), manager.readiness()]).catch(
      () => [null, null] as const,
    );
    facts = {
      ...(config === null ? {} : { settings: digestSharedSettings(config) }),
      ...(readiness === null ? {} : { version: oneLine(readiness.version, 64) }),
    };
    const role = document?.sections?.writerRoles?.roles.find(({ kind }) => kind === 'manager');
    // The driver reports a full disk and a missing manager.
    await manager.writeAddress(role?.addresses[0]?.address ?? null).catch(() => undefined);
  };
  const queueWatch = new QueueWatch(async () => (await machine.manager.config()).redis.path, context.clock);
  const replaceHungQueue = async (): Promise<void> => {
    const detail = await queueWatch.killIfHung();
    if (detail === null) return;
    context.log.error("the manager's Redis hung, and is restarted", { detail });
    context.onService?.(
      { name: 'redis', state: 'failed', detail, since: context.clock.now().toISOString() },
      'running',
    );
  };
  return {
    driver,
    part: {
      id: 'manager-pair',
      name: 'manager pair',
      reconcile: (next) => {
        document = next;
        void settle();
        void inspectManager();
        void replaceHungQueue();
        const failures = failure === null ? [] : [{ subject: 'manager pair', message: failure, concerns: [] }];
        return Promise.resolve({ aim: '', steps: [], failures });
      },
    },
    load: async () => {
      const state = await machine.state.load().catch((error: unknown) => {
        failure = `state.json in ${machine.state.dir} cannot be read: ${messageOf(error)}`;
        return null;
      });
      if (state !== null) {
        await machine.upgrade.cleanUp().catch((error: unknown) => {
          context.log.error('an interrupted upgrade of PostgreSQL was not cleaned up', { error: messageOf(error) });
        });
      }
      // The manager needs its database even if this node is no longer a cluster member.
      if (state?.isAlone === true) void settle();
    },
    adjust: (stored) => {
      const state = machine.state.current();
      if (stored === null || state?.isAlone !== true) return stored;
      const known = adjusted.get(stored);
      const counted = known === undefined || known === stored ? withoutRole(stored, state.pairId) : known;
      adjusted.set(stored, counted);
      return counted;
    },
    examine: () => examine(machine),
    programs: async () => {
      const pid = machine.state.current() === null ? null : await machine.database.server.pid();
      const restartIfHarmless: RunningProgram['restartIfHarmless'] = () => driver.restartDatabaseIfHarmless();
      return pid === null ? [] : [{ name: 'PostgreSQL', pid, restartIfHarmless }];
    },
    report: () => (machine.state.current() === null ? {} : { managerPair: { keptCopies, ...facts } }),
  };
}
