import { type DestinationStream, type Logger, pino } from 'pino';

export type { Logger };
export type LogLevel = 'trace' | 'debug' | 'info' | 'warn' | 'error' | 'fatal' | 'silent';

/** Names of fields whose values are never logged. */
const SECRET_FIELDS = ['password', 'secret', 'token', 'authorization', 'joinKey', 'privateKey'];

/** Logs one JSON object per line, with UTC times (ISO 8601) and level names. Secret fields are redacted. */
export function createLogger(program: string, level: LogLevel, destination?: DestinationStream): Logger {
  const options = {
    level,
    base: { program },
    timestamp: () => `,"time":"${new Date().toISOString()}"`,
    formatters: { level: (label: string) => ({ level: label }) },
    redact: { paths: SECRET_FIELDS.flatMap((name) => [name, `*.${name}`]), censor: '…' },
  };
  return destination === undefined ? pino(options) : pino(options, destination);
}
