import type { z } from 'zod';
import {
  csrResponse,
  type Enrolment,
  enrolmentResponse,
  JOIN_PATHS,
  JOIN_SECRET_HEADER,
  joinRefusal,
  type JoinTestRequest,
  joinTestResponse,
  type CheckResult,
  type NodeFacts,
  nodeFacts,
  type PathEnd,
  pathProbeAnswer,
  type PathProbeStep,
} from '#libs/contracts';
import { DomainError, messageOf } from '#libs/errors';
import { exchange, type HttpAnswer, type PinnedEndpoint } from '#libs/pki';
import { connectToNode } from './connect-to-node.js';

const LONGEST_ANSWER = 1024 * 1024;
const ANSWER_MS = 15_000;
/**
 * The timeout for calls that make the agent work. A node test probes addresses and devices one by one, and the
 * enrolment generates a key and syncs several files, which takes a long time on a busy virtual machine.
 */
const WORK_MS = 60_000;

/** The offset of a node's clock from the manager's. `uncertaintyMs` is half the round-trip time. */
export interface ClockReading {
  readonly skewMs: number;
  readonly uncertaintyMs: number;
}

/** Client for one agent's join API, authenticated by the secret in the join key. */
export class JoinClient {
  constructor(
    private readonly peer: PinnedEndpoint,
    private readonly secret: string,
  ) {}

  get address(): string {
    return this.peer.host;
  }

  async facts(): Promise<{ readonly facts: NodeFacts; readonly clock: ClockReading }> {
    const answer = await this.call('GET', JOIN_PATHS.facts, null, ANSWER_MS);
    const facts = this.read(answer, nodeFacts);
    const middle = (answer.sentAt + answer.answeredAt) / 2;
    const uncertaintyMs = (answer.answeredAt - answer.sentAt) / 2;
    return { facts, clock: { skewMs: Date.parse(facts.now) - middle, uncertaintyMs } };
  }

  async test(body: JoinTestRequest): Promise<CheckResult[]> {
    return this.read(await this.call('POST', JOIN_PATHS.test, body, WORK_MS), joinTestResponse).checks;
  }

  async probe(step: PathProbeStep): Promise<PathEnd[]> {
    return this.read(await this.call('POST', JOIN_PATHS.probe, step, ANSWER_MS), pathProbeAnswer).ends;
  }

  async csr(): Promise<string> {
    return this.read(await this.call('POST', JOIN_PATHS.csr, {}, WORK_MS), csrResponse).csrPem;
  }

  async enrol(body: Enrolment): Promise<void> {
    this.read(await this.call('POST', JOIN_PATHS.enrol, body, WORK_MS), enrolmentResponse);
  }

  private read<S extends z.ZodType>(answer: HttpAnswer, schema: S): z.output<S> {
    const { status, text } = answer;
    if (status >= 300 && status < 400) {
      throw new DomainError(
        'join-key-foreign',
        `${this.address} answered with a redirect to another address. Redirects are refused.`,
        {
          hint: 'The agent itself must answer at this address and port.',
        },
      );
    }
    const body = parseJson(text);
    if (status === 200) {
      const parsed = schema.safeParse(body);
      if (parsed.success) return parsed.data;
      const [issue] = parsed.error.issues;
      throw new DomainError(
        'node-unreachable',
        `${this.address} sent a response in an unexpected format: ${issue?.path.map(String).join('/') ?? ''} ${issue?.message ?? ''}`,
        { hint: 'Install the same release of Directorate on the node and on the manager.' },
      );
    }
    const refusal = joinRefusal.safeParse(body);
    if (!refusal.success) throw new DomainError('node-unreachable', `${this.address} answered with status ${status}.`);
    const { code, message, hint } = refusal.data;
    throw new DomainError(code === 'invalid-input' || code === 'internal' ? 'node-unreachable' : code, message, {
      hint,
    });
  }

  private async call(method: string, path: string, body: object | null, limitMs: number): Promise<HttpAnswer> {
    const socket = await connectToNode(this.peer);
    try {
      return await exchange(socket, {
        method,
        path,
        host: this.peer.host,
        port: this.peer.port,
        headers: { [JOIN_SECRET_HEADER]: this.secret },
        body: body === null ? null : JSON.stringify(body),
        limitMs,
        longestAnswer: LONGEST_ANSWER,
      });
    } catch (error) {
      const isLate = error instanceof Error && error.name === 'TimeoutError';
      const why = isLate ? `no answer within ${limitMs / 1000} s` : messageOf(error);
      throw new DomainError('node-unreachable', `${this.peer.host} port ${this.peer.port}: ${why}`, {
        hint: "Check the agent's log on the node.",
        cause: error,
      });
    } finally {
      socket.destroy();
    }
  }
}

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return null;
  }
}
