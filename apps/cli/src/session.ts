import type { Command } from 'commander';
import { createApiClient, unwrap, type ApiClient, type Schemas } from '#libs/api-client';
import { readCliConfig, type CliConfig, type Environment, VERSION } from '#libs/config';
import { showCurl } from './curl.js';
import { UsageError } from './exit-codes.js';
import { followOperation } from './follow.js';
import { Printer, type Format, type Streams } from './output/printer.js';
import type { Prompt } from './prompt.js';
import { readText } from './text-file.js';

/** The options that every command accepts. */
export interface GlobalOptions {
  readonly output: Format;
  readonly url?: string;
  readonly token?: string;
  readonly caFile?: string;
  /** Print requests as curl commands, and do not send those that would change something. */
  readonly curl?: boolean;
}

/** Creates the session for the running command from its own and the global options. */
export type SessionOf = (command: Command) => Session;

export interface CliWorld {
  readonly environment: Environment;
  readonly streams: Streams;
  readonly prompt: Prompt;
  readonly sleep: (ms: number) => Promise<void>;
}

type Operation = Schemas['OperationView'];

interface FollowOptions {
  /** Ends the wait early, before the operation has finished, by returning true. */
  readonly isReached?: (() => Promise<boolean>) | undefined;
  /** Suppresses progress, for callers that print the steps in another form. */
  readonly isQuiet?: boolean;
  /** Leaves out the progress that every change has. */
  readonly isBrief?: boolean;
}

/** The API client, printer and configuration of the running command. Created after the command line is parsed. */
export class Session {
  readonly config: CliConfig;
  readonly printer: Printer;
  readonly #isCurl: boolean;
  readonly #print: (text: string) => void;
  #client: ApiClient | null = null;

  constructor(
    options: GlobalOptions,
    environment: Environment,
    streams: Streams,
    readonly sleep: (ms: number) => Promise<void>,
  ) {
    const kept = readCliConfig(environment);
    this.config = {
      file: kept.file,
      url: options.url ?? kept.url,
      token: options.token ?? kept.token,
      caFile: options.caFile ?? kept.caFile,
    };
    this.#isCurl = options.curl === true;
    this.printer = new Printer(options.output, this.#isCurl ? { ...streams, out: () => undefined } : streams);
    this.#print = (text) => streams.out(`${text}\n`);
  }

  get api(): ApiClient {
    this.#client ??= this.connect(this.config.token);
    return this.#client;
  }

  /** Creates a client for a request that takes longer than usual. */
  withTimeout(silenceMs: number): ApiClient {
    return this.connect(this.config.token, this.config.url, { silenceMs });
  }

  /** Creates a client with the given token instead of the saved one. */
  connect(token: string | null, url = this.config.url, limits: { silenceMs?: number } = {}): ApiClient {
    const { caFile } = this.config;
    if (url === null) {
      throw new UsageError(
        'The manager URL is not set. Use --url or DIRECTORATE_URL; "directorate login" saves the URL.',
      );
    }
    return createApiClient({
      url,
      token,
      ...limits,
      caPem: caFile === null ? null : readText(caFile),
      userAgent: `directorate-cli/${VERSION}`,
      ...(this.#isCurl ? { beforeSending: (request) => showCurl(request, { url, caFile }, this.#print) } : {}),
    });
  }

  async operation(id: string): Promise<Operation> {
    return unwrap(await this.api.GET('/api/v1/operations/{id}', { params: { path: { id } } })).body;
  }

  /** Prints an operation's progress until it ends or `isReached` returns true. Throws on failure or timeout. */
  follow(
    operation: Operation,
    seconds: number,
    { isReached, isQuiet, isBrief = false }: FollowOptions = {},
  ): Promise<Operation> {
    return followOperation(operation, seconds, {
      ...(isReached === undefined ? {} : { isReached }),
      operation: (id) => this.operation(id),
      isBrief,
      sleep: this.sleep,
      note: (text) => (isQuiet === true ? undefined : this.printer.note(text)),
    });
  }
}
