import type { LabProcess } from '../index.js';
import { eventually, expect } from '../checks/expect.js';
import { visitor } from './machine.js';

/**
 * The client's loop. Its timeout is as long as a browser's, because an emulated director may need seconds to answer.
 */
const LINE =
  'while :; do curl --silent --show-error --fail --max-time 30 "http://$0/" 2>&1 || echo "lost at $(date +%T)"; sleep 0.05; done';
const LIMIT_MS = 300_000;

/** A client that keeps requesting a page from a virtual IP. Each response names the node that served it. */
export class Visits {
  private readonly answers: string[] = [];
  private process: LabProcess | undefined;

  static async untilAnswered(address: string): Promise<void> {
    const ask = ['curl', '--silent', '--fail', '--max-time', '5', `http://${address}/`];
    await eventually(`an answer from ${address}`, LIMIT_MS, async () => (await visitor.exec(ask)).exitCode === 0);
  }

  static async begin(address: string): Promise<Visits> {
    const visits = new Visits();
    const onLine = (line: string): void => void visits.answers.push(line);
    visits.process = await visitor.spawn(['sh', '-c', LINE, address], { onLine });
    return visits;
  }

  /** Waits until each of these nodes has answered a new request. */
  async answeredBy(names: readonly string[]): Promise<void> {
    const from = this.answers.length;
    await eventually(`answers of ${names.join(' and ')}`, LIMIT_MS, () =>
      Promise.resolve(names.every((name) => this.answers.includes(name, from))),
    );
  }

  /** Returns the number of requests. Throws if any went unanswered. */
  async end(): Promise<number> {
    await this.process?.kill('SIGKILL');
    await this.process?.exited;
    const lost = this.answers.filter((answer) => /^(curl|lost)/.test(answer));
    expect(lost.length === 0, `of ${this.answers.length} visits some were lost: ${lost.join(', ')}`);
    return this.answers.length;
  }
}
