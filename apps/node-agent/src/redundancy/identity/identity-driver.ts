import { isDeepStrictEqual } from 'node:util';
import type { WriterRole } from '#libs/contracts';
import type { ArbiterView, RoleDriver, Term } from '#libs/redundancy';
import type { ServiceSupervisor } from '../../daemons/service-supervisor.js';
import type { Clock } from '../../shared/clock.js';
import type { StoreStates } from '../../storage/store-states.js';
import type { StandbyDataNode } from '../standby-data/standby-data-node.js';
import type { IdentityChecks } from './identity-checks.js';

export interface IdentityDriverOptions {
  readonly services: Pick<ServiceSupervisor, 'settle' | 'kill' | 'describeCrashLoop'>;
  readonly checks: IdentityChecks;
  readonly copies?: Pick<StandbyDataNode, 'standBy' | 'takeOver' | 'serve' | 'forget' | 'isLoading' | 'mayPreload'>;
  /** `nameFor` returns the store that has an identity's data, if there is one. */
  readonly stores?: { readonly states: StoreStates; readonly nameFor: (roleId: string) => string | undefined };
  readonly clock: Clock;
  /** The roles for which this node is a candidate. */
  readonly roles: () => readonly WriterRole[];
  readonly machineId: () => string | undefined;
}

/** The last time that an identity was unhealthy on this node. */
interface Failure {
  readonly reason: string;
  readonly atMs: number;
  readonly health: WriterRole['health'];
}

/** Without this pause, an identity that is unhealthy on every node would move back and forth all the time. */
const PAUSE_MINUTES = 5;

/** Runs an identity's services on the node that holds it, and on standbys where it is preloaded. */
export class IdentityDriver implements RoleDriver {
  private readonly held = new Set<string>();
  private readonly failures = new Map<string, Failure>();

  constructor(private readonly options: IdentityDriverOptions) {}

  /** Whether the service must run on this node; null if it belongs to no identity. Identities may share a service. */
  wants(service: string): boolean | null {
    const roles = this.options
      .roles()
      .filter(({ kind, services }) => kind === 'identity' && services.includes(service));
    if (roles.length === 0) return null;
    if (roles.some(({ id }) => this.held.has(id))) return true;
    const isLoading = roles.some(({ id }) => this.options.copies?.isLoading(id) === true);
    return !isLoading && roles.some((role) => this.isPreloaded(role));
  }

  isHeld(roleId: string): boolean {
    return this.held.has(roleId);
  }

  /** Keeps the services of a role that the previous agent process held from being stopped before `activate`. */
  inherit({ id, kind }: WriterRole): void {
    if (kind === 'identity') this.held.add(id);
  }

  async standBy(
    role: WriterRole,
    { holderId, isKnown = false, record = null }: Pick<ArbiterView, 'holderId'> & Partial<ArbiterView>,
  ): Promise<string | null> {
    this.release(role);
    const { copies, services } = this.options;
    const dataTrouble = (await copies?.standBy(role, { isKnown, holderId, record })) ?? null;
    const trouble = (await services.settle(role.services)) ?? dataTrouble ?? this.findStoreTrouble(role);
    // A vacant role is taken regardless, because an unhealthy holder is better than none.
    return trouble ?? (holderId === null ? null : this.describePause(role));
  }

  async activate(role: WriterRole, term?: Term): Promise<void> {
    const storeTrouble = this.held.has(role.id) ? null : this.findStoreTrouble(role);
    if (storeTrouble !== null) throw new Error(storeTrouble);
    if (term !== undefined && !this.held.has(role.id)) await this.loadData(role, term);
    this.held.add(role.id);
    const trouble = await this.options.services.settle(role.services);
    if (trouble !== null) throw new Error(trouble);
  }

  async serve(role: WriterRole, term?: Term): Promise<string | null> {
    if (term !== undefined) await this.options.copies?.serve(role, term);
    const { services, checks, clock } = this.options;
    const storeTrouble = this.findStoreTrouble(role);
    if (storeTrouble !== null) return storeTrouble;
    const trouble = await services.settle(role.services);
    const failedCheck = checks.evaluate(role);
    const reason = services.describeCrashLoop(role.services) ?? failedCheck;
    if (reason === null) this.failures.delete(role.id);
    else this.failures.set(role.id, { reason, atMs: clock.monotonicMs(), health: role.health });
    return trouble ?? reason;
  }

  async deactivate(role: WriterRole): Promise<void> {
    this.release(role);
    await this.options.services.settle([...role.services].reverse());
  }

  /** Ends the services of a failed role whose stop hangs, except those that must keep running here. */
  kill(role: WriterRole): Promise<void> {
    this.release(role);
    return this.options.services.kill(role.services.filter((name) => this.wants(name) === false));
  }

  async forget(role: WriterRole): Promise<void> {
    await this.deactivate(role);
    await this.options.copies?.forget(role.id);
  }

  /** The holder waits for a replicated store that is failing over, because a standby would have to wait too. */
  private findStoreTrouble({ id }: WriterRole): string | null {
    const { stores } = this.options;
    const name = stores?.nameFor(id);
    if (stores === undefined || name === undefined) return null;
    return this.held.has(id) && stores.states.isAwaited(name) ? null : stores.states.troubleWith(name);
  }

  private async loadData(role: WriterRole, term: Term): Promise<void> {
    const { copies, clock } = this.options;
    await copies?.takeOver(role, term).catch((error: unknown) => {
      // The pause keeps an automatic fallback from interrupting the holder again at once.
      this.failures.set(role.id, {
        reason: 'Its data could not be loaded.',
        atMs: clock.monotonicMs(),
        health: role.health,
      });
      throw error;
    });
  }

  private release(role: WriterRole): void {
    this.held.delete(role.id);
    this.options.checks.stop(role);
  }

  /** A change of the health checks ends the pause, because a wrong check may have been the cause. */
  private describePause({ id, health }: WriterRole): string | null {
    const failure = this.failures.get(id);
    if (failure === undefined || !isDeepStrictEqual(failure.health, health)) return null;
    if (this.options.clock.monotonicMs() - failure.atMs >= PAUSE_MINUTES * 60_000) return null;
    return `It gave the role up, and for ${PAUSE_MINUTES} minutes takes it back only if no other node has it. ${failure.reason}`;
  }

  private isPreloaded({ id, isPreloaded, candidates }: WriterRole): boolean {
    if (this.options.copies?.mayPreload(id) === false) return false;
    const own = candidates.find(({ machineId }) => machineId === this.options.machineId());
    return isPreloaded && own?.rank !== 'survivor';
  }
}
