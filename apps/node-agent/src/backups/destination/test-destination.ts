import { randomBytes } from 'node:crypto';
import { existsSync } from 'node:fs';
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { z } from 'zod';
import { type DestinationTest, type DestinationTestResult, MARKER_REPOSITORY } from '#libs/contracts';
import { DomainError, messageOf } from '#libs/errors';
import { resticFaultOf, ResticProgram, retryAfterUnlock } from '#libs/host';
import type { Clock } from '../../shared/clock.js';
import { withTimeLimit } from '../../shared/time-limit.js';
import { examineDirectory } from './examine-directory.js';
import { explainTestFailure } from './explain-test-failure.js';
import { withFormerPassword } from './former-password.js';
import { PasswordChange } from './password-change.js';

const LIMIT_MS = 180_000;
/** A host that drops all packets should not keep the admin waiting for the whole limit. */
const FIRST_ANSWER_MS = 45_000;
const SAMPLE_BYTES = 256 * 1024;
const MAX_RETRIES = 3;
/** At a low priority, a busy node would run into the time limits and blame the destination. */
const HAS_LOW_PRIORITY = false;
const withId = z.object({ id: z.string() });

interface TestingNode {
  readonly stateDir: string;
  /** The password that the node used for a destination of its own. The file need not exist. */
  readonly passwordFile: string;
  readonly clock: Clock;
}

/** Checks that this node can write, read, rename and delete at a destination. It changes no backup. */
export async function testDestination(test: DestinationTest, node: TestingNode): Promise<DestinationTestResult> {
  // A directory of its own has no host key from an earlier test.
  const directory = await mkdtemp(`${node.stateDir}/destination-test-`);
  try {
    return await withTimeLimit(node.clock, LIMIT_MS, 'The test', (signal) =>
      new Trial(test, node, directory, signal).run(),
    );
  } catch (error) {
    throw explainTestFailure(error, test.location);
  } finally {
    await rm(directory, { recursive: true, force: true });
  }
}

class Trial {
  private readonly program: ResticProgram;
  private readonly formerProgram: ResticProgram;
  private readonly givingUp = new AbortController();
  private readonly signal: AbortSignal;

  constructor(
    private readonly test: DestinationTest,
    private readonly node: TestingNode,
    private readonly directory: string,
    timeLimit: AbortSignal,
  ) {
    const access = { to: test.location, password: test.password };
    this.program = new ResticProgram(access, directory, HAS_LOW_PRIORITY);
    this.formerProgram = withFormerPassword(access, node.passwordFile, directory);
    this.signal = AbortSignal.any([timeLimit, this.givingUp.signal]);
  }

  async run(): Promise<DestinationTestResult> {
    const { location, repositories } = this.test;
    const { foundId, warnings } = await this.makeContact();
    if (this.test.markerId !== null && foundId !== this.test.markerId) {
      const advice = 'All nodes must reach the same place: mount the same share on each, or use SFTP or S3.';
      throw new DomainError('conflict', `${this.program.place} lacks what the cluster has written there. ${advice}`);
    }
    for (const repository of repositories) await this.assertOpens(repository);
    if (foundId === null) await this.restic(MARKER_REPOSITORY, ['init']);
    await this.writeReadAndDelete();
    const result = { markerId: foundId ?? (await this.readId(MARKER_REPOSITORY)), warnings };
    if (location.kind !== 'sftp' || location.knownHosts !== undefined) return result;
    return { ...result, knownHosts: await readFile(this.program.knownHostsFile, 'utf8') };
  }

  private async makeContact(): Promise<{ foundId: string | null; warnings: string[] }> {
    const { location } = this.test;
    const silence = `${this.program.place} did not answer within ${FIRST_ANSWER_MS / 1000} seconds. Check its host and the firewall.`;
    const timer = setTimeout(() => this.givingUp.abort(new DomainError('command-timeout', silence)), FIRST_ANSWER_MS);
    try {
      const warnings =
        location.kind === 'folder' ? await examineDirectory(location.path, this.node.stateDir, this.signal) : [];
      const foundId = await this.findMarker().catch(async (error: unknown) => {
        clearTimeout(timer);
        if (resticFaultOf(error) !== 'password' || !(await this.replaceFormerPassword())) throw error;
        return this.readId(MARKER_REPOSITORY);
      });
      return { warnings, foundId };
    } finally {
      clearTimeout(timer);
    }
  }

  /** A disk that was not mounted while the cluster's password changed still has a former one. */
  private async replaceFormerPassword(): Promise<boolean> {
    const { location, password: next, formerPasswords = [], repositories } = this.test;
    for (const old of formerPasswords.toReversed()) {
      const change = new PasswordChange({ location, old, next, repositories }, this.directory, this.signal);
      if (!(await change.opensMarker())) continue;
      for (const step of ['add', 'remove'] as const) await change.run(step);
      return true;
    }
    return false;
  }

  private findMarker(retries = MAX_RETRIES): Promise<string | null> {
    return this.readId(MARKER_REPOSITORY).catch((error: unknown) => {
      // Sometimes restic exits before it has passed on why ssh failed.
      const lacksReason =
        messageOf(error).includes('unable to start the sftp session') && !messageOf(error).includes('subprocess ssh');
      return lacksReason && retries > 0 ? this.findMarker(retries - 1) : nullIfMissing(error);
    });
  }

  private async assertOpens(repository: string): Promise<void> {
    const opens = (program: ResticProgram): Promise<boolean> =>
      this.readId(repository, program)
        .catch(nullIfMissing)
        .then(
          () => true,
          (error: unknown) => {
            if (resticFaultOf(error) === 'password') return false;
            throw error;
          },
        );
    const { passwordFile } = this.node;
    if ((await opens(this.program)) || (existsSync(passwordFile) && (await opens(this.formerProgram)))) return;
    const advice = `If it has this cluster's backups, put its password in ${passwordFile} on this node. Otherwise choose another directory.`;
    throw new DomainError(
      'conflict',
      `The repository ${this.program.place}/${repository} has another password. ${advice}`,
    );
  }

  private async writeReadAndDelete(): Promise<void> {
    const run = (args: readonly string[], input?: string): Promise<string> =>
      retryAfterUnlock(
        () => this.restic(MARKER_REPOSITORY, args, { input }),
        () => this.restic(MARKER_REPOSITORY, ['unlock']),
      );
    const sample = randomBytes(SAMPLE_BYTES).toString('base64');
    const summary = await run(['backup', '--json', '--quiet', '--stdin', '--stdin-filename', 'sample'], sample);
    const snapshotId = /"snapshot_id":"([0-9a-f]+)"/.exec(summary)?.[1];
    if (snapshotId === undefined) throw new Error('restic did not report what it saved');
    if ((await run(['dump', '--no-lock', snapshotId, '/sample'])) !== sample)
      throw new DomainError('conflict', `${this.program.place} returned other data than was written.`);
    await this.renameSnapshot(await run(['list', 'snapshots', '--no-lock']));
    await run(['forget', '--quiet', '--prune', snapshotId]);
  }

  /** A repair renames files, which restic itself never does. */
  private async renameSnapshot(listedIds: string): Promise<void> {
    const [file, aside] = [`snapshots/${listedIds.split('\n')[0]}`, 'renamed-snapshot'];
    try {
      await this.program.renameFile(MARKER_REPOSITORY, file, aside, this.signal);
      await this.program.renameFile(MARKER_REPOSITORY, aside, file, this.signal);
    } catch (cause) {
      const message = `${this.program.place} does not allow renaming, which the repair of a backup needs`;
      throw new DomainError('conflict', `${message} (${messageOf(cause)}).`, { cause });
    }
  }

  private async readId(repository: string, program = this.program): Promise<string> {
    return withId.parse(JSON.parse(await this.restic(repository, ['cat', 'config', '--no-lock'], { program }))).id;
  }

  /** Unlike a backup, the test does not wait for a fault to pass. */
  private async restic(
    repository: string,
    args: readonly string[],
    { input = '', program = this.program }: { input?: string | undefined; program?: ResticProgram } = {},
  ): Promise<string> {
    const failing = new AbortController();
    let [printed, retries] = ['', 0];
    await program.pipe(repository, [...args, '--no-cache'], {
      signal: AbortSignal.any([this.signal, failing.signal]),
      input: Readable.from([input]),
      output: async (from) => void (printed = await text(from)),
      onErrorLine: (line) => {
        if (line.includes('returned error, retrying')) retries += 1;
        // restic only warns of a file that it cannot delete.
        if (retries === MAX_RETRIES || /^(unable to remove|error while unlocking)/.test(line))
          failing.abort(new Error(line));
      },
    });
    return printed;
  }
}

function nullIfMissing(error: unknown): null {
  // Newer versions of restic take a missing bucket for a passing fault, although `init` creates it.
  if (resticFaultOf(error) === 'missing' || messageOf(error).includes('bucket does not exist')) return null;
  throw error;
}
