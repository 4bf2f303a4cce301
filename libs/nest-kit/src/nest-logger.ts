import type { LoggerService } from '@nestjs/common';
import type { Logger } from './logger.js';
import { RecentLines } from './recent-lines.js';

const KEPT_LINES = 2000;

/** Contexts of Nest's own startup messages, which are logged at debug level. */
const CHATTER = new Set(['InstanceLoader', 'NestFactory', 'RouterExplorer', 'RoutesResolver', 'NestApplication']);

/** Adapts Nest's log calls (`message, …, context`) to our logger. */
export class NestLogger implements LoggerService {
  /** The most recent log lines, without debug lines. */
  readonly recent = new RecentLines(KEPT_LINES);

  constructor(private readonly logger: Logger) {}

  log(message: unknown, ...rest: unknown[]): void {
    const { context, text } = lineOf(message, rest);
    if (CHATTER.has(context)) {
      this.logger.debug({ context }, text);
      return;
    }
    this.keep('info', context, text);
    this.logger.info({ context }, text);
  }

  error(message: unknown, ...rest: unknown[]): void {
    const { context, text, stack } = lineOf(message, rest);
    this.keep('error', context, stack ?? text);
    this.logger.error({ context, ...(stack === undefined ? {} : { stack }) }, text);
  }

  warn(message: unknown, ...rest: unknown[]): void {
    const { context, text } = lineOf(message, rest);
    this.keep('warn', context, text);
    this.logger.warn({ context }, text);
  }

  debug(message: unknown, ...rest: unknown[]): void {
    const { context, text } = lineOf(message, rest);
    this.logger.debug({ context }, text);
  }

  fatal(message: unknown, ...rest: unknown[]): void {
    const { context, text } = lineOf(message, rest);
    this.keep('fatal', context, text);
    this.logger.fatal({ context }, text);
  }

  private keep(level: string, context: string, text: string): void {
    this.recent.add(`${new Date().toISOString()} ${level} ${context}: ${text}`);
  }
}

function lineOf(
  message: unknown,
  rest: readonly unknown[],
): { context: string; text: string; stack: string | undefined } {
  const texts = rest.filter((part) => typeof part === 'string');
  const context = texts.at(-1) ?? '';
  const stack = texts.slice(0, -1).find((part) => part.includes('\n'));
  const text =
    message instanceof Error ? message.message : typeof message === 'string' ? message : JSON.stringify(message);
  return { context, text, stack: stack ?? (message instanceof Error ? message.stack : undefined) };
}
