import type { IpvsPort } from '#libs/host';
import { formatEndpoint, formatKey, type IpvsStep } from '#libs/ipvs';
import type { Clock } from '../../../shared/clock.js';
import type { KernelView } from './kernel-view.js';
import type { Ownership } from './ownership.js';

export interface TableWriterOptions {
  readonly ipvs: IpvsPort;
  readonly ownership: Ownership;
  readonly view: KernelView;
  readonly clock: Clock;
}

export interface RefusedStep {
  readonly step: IpvsStep;
  readonly message: string;
}

/** How long requests in progress get to finish before their server is removed with all its connections. */
const GRACE_MS = 1000;

/** Applies steps to the kernel. It records ownership beforehand and updates the cached table afterwards. */
export class TableWriter {
  constructor(private readonly options: TableWriterOptions) {}

  /** Like `apply`, but waits for the grace period between quiescing a server and removing it. */
  async applyGently(steps: readonly IpvsStep[]): Promise<readonly RefusedStep[]> {
    const quiesced = new Set(steps.flatMap((step) => (isQuiescing(step) ? nameOf(step) : [])));
    const isLast = (step: IpvsStep): boolean => step.kind === 'delete-server' && quiesced.has(nameOf(step));
    const refused = await this.apply(steps.filter((step) => !isLast(step)));
    const last = steps.filter(isLast);
    if (last.length === 0) return refused;
    await this.options.clock.sleep(GRACE_MS);
    return [...refused, ...(await this.apply(last))];
  }

  /** Returns the steps that the kernel refused. */
  async apply(steps: readonly IpvsStep[]): Promise<readonly RefusedStep[]> {
    if (steps.length === 0) return [];
    const { ipvs, ownership, view, clock } = this.options;
    await ownership.claim(steps.filter(({ kind }) => kind === 'add-service').map(({ service }) => service));
    const { failures } = await ipvs.apply(steps);
    const refused = new Set(failures.map(({ step }) => step));
    const unmade = failures.filter(({ step }) => step.kind === 'add-service').map(({ step }) => step.service);
    // Either another program created the service meanwhile, or it does not exist. In both cases it is not ours.
    if (unmade.length > 0) await ownership.disclaim(unmade);
    const missing = new Set(unmade.map(formatKey));
    view.recordSteps(
      steps.filter((step) => !refused.has(step) && !missing.has(formatKey(step.service))),
      clock.now(),
    );
    return failures;
  }
}

type ServerStep = Extract<IpvsStep, { kind: 'add-server' | 'edit-server' | 'delete-server' }>;

const isQuiescing = (step: IpvsStep): step is ServerStep =>
  step.kind === 'edit-server' && step.server.config.weight === 0;

const nameOf = ({ service, server }: ServerStep): string => `${formatKey(service)} ${formatEndpoint(server)}`;
