import { createHash } from 'node:crypto';
import { watch } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import { createSecureContext } from 'node:tls';
import {
  type SmsAccount,
  type SmsGatewayFile,
  smsGatewayFile,
  type SmsKeyword,
  type SmsSection,
} from '#libs/contracts';
import { messageOf } from '#libs/errors';
import type { Complaints } from '#libs/nest-kit';
import { BlockedNumbers, SmsRouter } from '#libs/sms';

/** A certificate chain and its key. */
export interface TlsKeyPair {
  readonly cert: string;
  readonly key: string;
}

/** The parsed configuration file, with the lookup tables that each message needs. */
export interface LoadedConfiguration {
  readonly file: SmsGatewayFile;
  /** The SHA-256 of the file. */
  readonly digest: string;
  readonly section: SmsSection;
  /** The certificate from the SMS settings, or null if there is no usable one. */
  readonly keyPair: TlsKeyPair | null;
  readonly router: SmsRouter;
  readonly blocked: BlockedNumbers;
  readonly accounts: ReadonlyMap<string, SmsAccount>;
  readonly accountsById: ReadonlyMap<string, SmsAccount>;
  readonly keywords: ReadonlyMap<string, SmsKeyword>;
}

const POLL_MS = 2000;
const DEBOUNCE_MS = 20;

/**
 * Loads the configuration file that the agent writes, and reloads it when it changes. An unreadable file is ignored.
 */
export class Configuration {
  private loaded: LoadedConfiguration | null = null;
  private text = '';
  private timer: NodeJS.Timeout | undefined;
  private soon: NodeJS.Timeout | undefined;
  private closeWatcher: () => void = () => undefined;

  constructor(
    private readonly path: string,
    private readonly complaints: Complaints,
    private readonly onChange: (settled: LoadedConfiguration) => void,
  ) {}

  get now(): LoadedConfiguration {
    if (this.loaded === null) throw new Error('The configuration was used before it was loaded');
    return this.loaded;
  }

  /** Rejects if the file cannot be loaded the first time. */
  async start(): Promise<void> {
    await this.read();
    // One read at a time, because a slow one would otherwise bring back the former file.
    let reading = Promise.resolve();
    const reload = (): void => {
      reading = reading
        .then(() => this.read())
        .then(
          () => this.complaints.clear(),
          (error: unknown) => this.complaints.warn(`Cannot reload ${this.path}: ${messageOf(error)}`),
        );
    };
    this.timer = setInterval(reload, POLL_MS);
    try {
      const watcher = watch(dirname(this.path), { persistent: false }, () => {
        clearTimeout(this.soon);
        this.soon = setTimeout(reload, DEBOUNCE_MS);
      });
      watcher.on('error', () => watcher.close());
      this.closeWatcher = () => watcher.close();
    } catch {
      // Watching can fail, because the kernel limits the number of directory watches across all programs. The file is
      // then still reloaded by polling.
    }
  }

  stop(): void {
    clearInterval(this.timer);
    clearTimeout(this.soon);
    this.closeWatcher();
  }

  private readKeyPair({ settings: { certificate = null } }: SmsSection): TlsKeyPair | null {
    if (certificate === null) return null;
    const keyPair = { cert: certificate.chain, key: certificate.key };
    try {
      createSecureContext(keyPair);
      return keyPair;
    } catch (error) {
      this.complaints.warn(`The certificate of the SMS settings cannot be used: ${messageOf(error)}`);
      return this.loaded?.keyPair ?? null;
    }
  }

  private async read(): Promise<void> {
    const text = await readFile(this.path, 'utf8');
    if (text === this.text) return;
    const file = smsGatewayFile.parse(JSON.parse(text));
    const { section } = file;
    this.text = text;
    this.loaded = {
      file,
      digest: createHash('sha256').update(text).digest('hex'),
      section,
      router: new SmsRouter(section),
      blocked: new BlockedNumbers(section.blockLists),
      keyPair: this.readKeyPair(section),
      accounts: new Map(section.accounts.map((account) => [account.name, account])),
      accountsById: new Map(section.accounts.map((account) => [account.id, account])),
      keywords: new Map(section.keywords.map((keyword) => [keyword.id, keyword])),
    };
    this.onChange(this.loaded);
  }
}
