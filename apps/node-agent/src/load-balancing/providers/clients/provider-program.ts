import { realpath, stat } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import type { AddressProvider, RoutedNetwork, RoutingFault } from '#libs/contracts';
import { canonicalAddress, formatNetwork } from '#libs/domain';
import { DomainError } from '#libs/errors';
import type { CommandRunner } from '#libs/host';
import type { Clock } from '../../../shared/clock.js';
import { CallBudget, type CallRecords } from './call-budget.js';
import {
  type Destination,
  type Pace,
  type ProviderClient,
  ProviderError,
  type ProviderNode,
} from './provider-client.js';
import { FailedLogins } from './failed-logins.js';

const TIMEOUTS_MS = { holder: 30_000, assign: 180_000 };
const MOVES_PER_HOUR = 300;
const OUTPUT_MAX_BYTES = 65_536;
const ANY_EXIT_STATUS = Array.from({ length: 256 }, (_, status) => status);
/** The exit statuses with which a program names its fault, and the shortest pause after each. */
const FAULTS: Readonly<Record<number, readonly [RoutingFault['code'], retryAfterMs: number]>> = {
  69: ['unreachable', 0],
  73: ['locked', 0],
  75: ['rate-limited', 60_000],
};
const BAD_CREDENTIALS = 77;

export interface ProviderProgramOptions {
  readonly provider: AddressProvider;
  readonly node: ProviderNode;
  /** The manager can only name a file in this directory, which the node's admin fills. */
  readonly directory: string;
  readonly commands: CommandRunner;
  readonly records: CallRecords;
  readonly clock: Clock;
}

/** Calls any provider through a program of the node's admin. */
export class ProviderProgram implements ProviderClient {
  private readonly moves: CallBudget;
  private readonly logins: FailedLogins;

  constructor(private readonly options: ProviderProgramOptions) {
    const { id, nodes, networks } = options.provider;
    const limit = { callsPerHour: MOVES_PER_HOUR, nodeCount: nodes.length, minimumBurst: networks.length };
    this.logins = new FailedLogins(options);
    this.moves = new CallBudget({ ...options, ...limit, key: `${id} moves` });
  }

  pace(): Pace {
    return { firstRetryMs: 2000, lastRetryMs: 60_000, readEveryMs: 30_000, slowAfterMs: 90_000 };
  }

  async readDestinations(networks: readonly RoutedNetwork[]): Promise<(Destination | ProviderError)[]> {
    const results: (Destination | ProviderError)[] = [];
    for (const network of networks) {
      try {
        results.push(this.parseHolder(await this.run('holder', [formatNetwork(network)])));
      } catch (error) {
        // A named fault concerns the whole account, so further calls could only do harm.
        if (!(error instanceof ProviderError) || error.code !== 'failed') throw error;
        results.push(error);
      }
    }
    return results;
  }

  async assign(network: RoutedNetwork, isWanted: () => boolean, isRetry = false): Promise<void> {
    if (isRetry) this.moves.assertMayRetry();
    if (isWanted()) await this.moves.spend(() => this.run('assign', [formatNetwork(network), this.options.node.name]));
  }

  private parseHolder(output: string): Destination {
    const { provider, node } = this.options;
    const text = output.trim();
    if (text === '') return { isHere: false, name: null };
    if (text.includes('\n'))
      throw new ProviderError('failed', `"${provider.program} holder" printed more than one line.`);
    const holder = provider.nodes.find(
      ({ name, addresses }) => name === text || addresses.map(canonicalAddress).includes(canonicalAddress(text)),
    );
    return { isHere: holder?.id === node.id, name: holder?.name ?? `the server ${text}` };
  }

  private async run(verb: keyof typeof TIMEOUTS_MS, args: readonly string[]): Promise<string> {
    const { commands, provider } = this.options;
    this.logins.assertAllowed();
    const title = `"${provider.program} ${verb}"`;
    const { exitCode, stdout, stderr } = await commands
      .run({
        program: await this.findProgram(),
        args: [verb, ...args],
        stdin: `${provider.secret}\n`,
        timeoutMs: TIMEOUTS_MS[verb],
        maxOutputBytes: OUTPUT_MAX_BYTES,
        expectedExitCodes: ANY_EXIT_STATUS,
      })
      .catch((error: unknown) => {
        if (!(error instanceof DomainError) || error.code !== 'command-timeout') throw error;
        throw new ProviderError('slow', `${title} did not end within ${TIMEOUTS_MS[verb] / 1000} s.`);
      });
    if (exitCode === 0) return stdout;
    const message = `${title} exited with status ${exitCode}. ${stderr.trim().split('\n').at(-1) ?? ''}`;
    if (exitCode === BAD_CREDENTIALS) throw await this.logins.recordFailure(message);
    const [code, retryAfterMs] = FAULTS[exitCode] ?? ['failed', 0];
    throw new ProviderError(code, message, retryAfterMs);
  }

  /** The program runs with the agent's privileges, so no other user may be able to replace it. */
  private async findProgram(): Promise<string> {
    const { directory, provider } = this.options;
    const path = join(directory, provider.program);
    const target = await realpath(path).catch(() => null);
    if (target === null) throw new ProviderError('failed', `${path} does not exist. Install the program on this node.`);
    for (const checked of [directory, dirname(target), target]) {
      const { uid, mode } = await stat(checked);
      if ((uid !== 0 && uid !== process.getuid?.()) || (mode & 0o022) !== 0)
        throw new ProviderError('failed', `${checked} must belong to root, and be writable only by root.`);
      if ((mode & 0o100) === 0) throw new ProviderError('failed', `${checked} is not executable (chmod u+x).`);
    }
    return target;
  }
}
