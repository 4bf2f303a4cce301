#!/usr/bin/env node
import 'reflect-metadata';
import { Logger } from '@nestjs/common';
import { VERSION } from '#libs/config';
import { messageOf } from '#libs/errors';
import { createLogger, NestLogger } from '#libs/nest-kit';
import { Gateway } from './gateway.js';

const USAGE =
  'usage: sms-gateway FILE\n\nThe agent of a node with the role sms writes the file and runs this program.\n';

const [path] = process.argv.slice(2);
if (path === undefined) {
  process.stderr.write(USAGE);
  process.exit(2);
}
const asksForVersion = ['--version', '-V', '-v', 'version'].includes(path);
if (asksForVersion || ['--help', '-h', 'help'].includes(path)) {
  process.stdout.write(asksForVersion ? `${VERSION}\n` : USAGE);
  process.exit(0);
}
const logger = new NestLogger(createLogger('sms-gateway', 'info'));
Logger.overrideLogger(logger);
const log = new Logger('Gateway');
// An error in one component must not end the process, which would close all binds.
process.on('unhandledRejection', (reason) =>
  log.error(`Unhandled: ${messageOf(reason)}`, reason instanceof Error ? reason.stack : undefined),
);
const gateway = new Gateway(path);
let isStopping = false;
for (const signal of ['SIGTERM', 'SIGINT'] as const) {
  process.on(signal, () => {
    if (isStopping) return;
    isStopping = true;
    void gateway.stop().finally(() => process.exit(0));
  });
}
try {
  await gateway.start(logger);
} catch (error) {
  log.error(`The gateway cannot start: ${messageOf(error)}`);
  process.exit(1);
}
