import type { IncomingMessage } from 'node:http';
import { Agent, request } from 'node:https';
import { text } from 'node:stream/consumers';
import { createSecureContext } from 'node:tls';
import { z } from 'zod';
import { ARBITER_PORTS, type ArbiterSection } from '#libs/contracts';
import { messageOf } from '#libs/errors';
import { nodeServerName } from '#libs/pki';

/** One address of one voter. */
export interface VoterPath {
  readonly machineId: string;
  readonly name: string;
  readonly address: string;
}

/** Calls a method of etcd's JSON gateway, such as `kv/range`. */
export type Post = (call: string, body: object) => Promise<unknown>;
/** Reads a path outside of the gateway, such as `/version`. */
type Get = (url: string) => Promise<unknown>;
type Query<T> = (post: Post, get: Get) => Promise<T>;

const LIMIT_MS = 3000;
/** If a path has not answered after this time, the request is sent over the next path as well. */
const PATIENCE_MS = 300;
/** With this header, a voter that has no leader fails the request at once instead of waiting for an election. */
const NEEDS_LEADER = { 'grpc-metadata-hasleader': 'true' };

/** Streaming calls, such as a lease renewal, nest their error inside the response body. */
const refusal = z.union([
  z.object({ error: z.object({ message: z.string() }) }).transform(({ error }) => error),
  z.object({ message: z.string() }),
]);

/** Sends requests to the arbiter through whichever voter and address answers. */
export class VoterPaths {
  readonly all: readonly VoterPath[];
  private readonly agent: Agent;
  /**
   * Multiplies both time limits, which follow the outage tolerance as etcd's election timeout does. On slow nodes,
   * fixed limits would triple the requests and replace their connections, until no renewal of a lease is in time.
   */
  private readonly slowness: number;
  /** The path that answered most recently comes first; paths that failed come last. */
  private ranked: readonly VoterPath[];

  /** Throws if the certificate and key are unusable. */
  constructor(
    private readonly section: ArbiterSection,
    private readonly port: number = ARBITER_PORTS.client,
  ) {
    const { caPem: ca, certificatePem: cert, keyPem: key } = section.tls;
    const secureContext = createSecureContext({ ca, cert, key });
    this.agent = new Agent({ secureContext, keepAlive: true, maxFreeSockets: 16, timeout: 30_000 });
    this.all = section.voters.flatMap(({ addresses, ...voter }) => addresses.map((address) => ({ ...voter, address })));
    this.ranked = this.all;
    this.slowness = section.electionSeconds ?? 1;
  }

  /** For idempotent requests, which may be sent to several voters. The first successful response is used. */
  query<T>(run: Query<T>): Promise<T> {
    const waiting = this.inTurn();
    const signal = this.startLimit();
    const faults = new Map<string, string>();
    return new Promise((resolve, reject) => {
      let timer: NodeJS.Timeout | undefined;
      let open = 0;
      let isAnswered = false;
      const next = (): void => {
        clearTimeout(timer);
        if (isAnswered) return;
        const path = signal.aborted ? undefined : waiting.shift();
        if (path === undefined) {
          if (open === 0)
            reject(new Error(`no majority of the voters answers (${[...faults.values()].sort().join('; ')})`));
          return;
        }
        open += 1;
        timer = setTimeout(next, PATIENCE_MS * this.slowness);
        this.queryAt(path, run, signal).then(
          (answer) => {
            if (!isAnswered) this.ranked = [path, ...this.without(path)];
            isAnswered = true;
            clearTimeout(timer);
            resolve(answer);
          },
          (error: unknown) => {
            open -= 1;
            faults.set(path.machineId, `${path.name}: ${messageOf(error)}`);
            next();
          },
        );
      };
      next();
    });
  }

  /**
   * For requests that must not be repeated. Sends the request once, to a voter that has just proved to be part of the
   * majority.
   */
  async sendOnce(call: string, body: object): Promise<unknown> {
    const post = await this.query((one) => confirmedTerm(one).then(() => one));
    return post(call, body);
  }

  async queryAt<T>(path: VoterPath, run: Query<T>, signal = this.startLimit()): Promise<T> {
    try {
      return await run(
        (call, body) => this.send(path, `/v3/${call}`, body, signal),
        (url) => this.send(path, url, undefined, signal),
      );
    } catch (error) {
      this.ranked = [...this.without(path), path];
      throw error;
    }
  }

  private startLimit(): AbortSignal {
    return AbortSignal.timeout(LIMIT_MS * this.slowness);
  }

  private without(path: VoterPath): VoterPath[] {
    return this.ranked.filter((one) => one !== path);
  }

  /**
   * Orders the paths so that every voter is tried on its best path before any voter is tried on its second-best path.
   */
  private inTurn(): VoterPath[] {
    const round = (path: VoterPath): number =>
      this.ranked.filter(({ machineId }) => machineId === path.machineId).indexOf(path);
    return [...this.ranked].sort((one, other) => round(one) - round(other));
  }

  private async send(path: VoterPath, url: string, body: object | undefined, signal: AbortSignal): Promise<unknown> {
    const outgoing = request({
      host: path.address,
      port: this.port,
      servername: nodeServerName(path.machineId, this.section.id),
      method: body === undefined ? 'GET' : 'POST',
      path: url,
      headers: url === '/v3/maintenance/status' ? {} : NEEDS_LEADER,
      agent: this.agent,
      signal,
    });
    try {
      const response = await new Promise<IncomingMessage>((resolve, reject) => {
        outgoing.on('response', resolve).on('error', reject).end(JSON.stringify(body));
      });
      const answer: unknown = JSON.parse(await text(response));
      if (response.statusCode === 200) return answer;
      throw new Error(refusal.safeParse(answer).data?.message ?? `status ${response.statusCode ?? 0}`);
    } catch (cause) {
      throw signal.aborted ? new Error('no answer in time', { cause }) : cause;
    }
  }
}

const termed = z.object({ header: z.object({ raft_term: z.string() }) });

/**
 * Returns the leader's Raft term, using a read that a majority must confirm. After that read, the voter is up to date
 * with everything committed before it.
 */
export async function confirmedTerm(post: Post): Promise<string> {
  return termed.parse(await post('kv/range', { key: 'AA==' })).header.raft_term;
}
