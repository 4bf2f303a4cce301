import { setTimeout as sleep } from 'node:timers/promises';
import { mustRun, type ProgramRunner } from '../../../lab/src/index.js';
import { eventually, expectEqual, PATIENCE_MS } from '../../../lab/src/checks/expect.js';

const SENDERS = 2;
const LIST_SUBJECTS = `import imaplib, sys
imap = imaplib.IMAP4_SSL(sys.argv[1])
imap.login(sys.argv[2], sys.argv[3])
imap.select(readonly=True)
print(imap.fetch('1:*', '(BODY.PEEK[HEADER.FIELDS (SUBJECT)])'))`;

export interface Recipient {
  readonly server: string;
  readonly address: string;
  readonly password: string;
}

/** Returns the SMTP dialogue. */
export async function sendMail(client: ProgramRunner, server: string, ...options: string[]): Promise<string> {
  const argv = ['swaks', '-s', server, '--helo', 'client.example', '--suppress-data', ...options];
  const { stdout, stderr } = await client.exec(argv, { timeoutMs: 2 * PATIENCE_MS });
  return stdout + stderr;
}

/** Reads the inbox by IMAP, and returns the first word of each message's subject. */
export async function listSubjects(client: ProgramRunner, { server, address, password }: Recipient): Promise<string[]> {
  const headers = await mustRun(client, ['python3', '-c', LIST_SUBJECTS, server, address, password], {
    timeoutMs: PATIENCE_MS,
  });
  return [...headers.matchAll(/Subject: ([\w-]+)/g)].map(([, subject = '']) => subject);
}

/** Sends numbered messages to one mailbox without pause, and checks that those which were accepted arrive. */
export class MailTraffic {
  private readonly accepted: number[] = [];
  private readonly senders: Promise<unknown>;
  private count = 0;
  private isStopping = false;
  private lastRefusal = '';

  constructor(
    private readonly client: ProgramRunner,
    private readonly to: Recipient,
    private readonly timeoutSeconds: number,
  ) {
    this.senders = Promise.all(Array.from({ length: SENDERS }, () => this.keepSending()));
  }

  async untilAccepted(more: number): Promise<void> {
    const wanted = this.accepted.length + more;
    await eventually('messages to be accepted', 3 * PATIENCE_MS, () =>
      this.accepted.length >= wanted ? Promise.resolve(true) : Promise.reject(new Error(this.lastRefusal)),
    );
  }

  async stop(): Promise<void> {
    this.isStopping = true;
    await this.senders;
  }

  /** Call this when the queue is empty. Returns a line for the report. */
  async verify(): Promise<string> {
    const subjects = await listSubjects(this.client, this.to);
    const received = subjects.map((subject) => Number(subject.replace('number-', '')));
    const distinct = new Set(received);
    expectEqual(
      this.accepted.filter((number) => !distinct.has(number)),
      [],
      'the accepted messages that are lost',
    );
    return `all ${this.accepted.length} accepted messages have arrived, ${received.length - distinct.size} of them twice`;
  }

  private async keepSending(): Promise<void> {
    while (!this.isStopping) {
      const number = (this.count += 1);
      const envelope = ['-f', 'ada@elsewhere.example', '-t', this.to.address, '--timeout', String(this.timeoutSeconds)];
      const dialogue = await sendMail(this.client, this.to.server, ...envelope, '--h-Subject', `number-${number}`);
      if (dialogue.includes('250 2.0.0 Ok: queued')) {
        this.accepted.push(number);
      } else {
        this.lastRefusal = dialogue;
        await sleep(200);
      }
    }
  }
}
