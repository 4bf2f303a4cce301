import type { Command } from 'commander';
import type { SessionOf } from '../../cli.js';
import type { Prompt } from '../../prompt.js';
import { addSmsAccounts } from './accounts.js';
import { addSmsBlocked } from './blocked.js';
import { addSmsKeywords } from './keywords.js';
import { addSmsLinks } from './links.js';
import { addSmsMessages } from './messages.js';
import { addSmsPairs } from './pairs.js';
import { addSmsRoutes } from './routes.js';
import { addSmsStatus } from './status.js';

/** `sms …`: dispatch of SMS over the nodes with the role sms. */
export function addSms(program: Command, sessionOf: SessionOf, prompt: Prompt): void {
  const sms = program.command('sms').description('dispatch of SMS: accounts, links to providers, routes, messages');
  addSmsStatus(sms, sessionOf);
  addSmsMessages(sms, sessionOf);
  addSmsAccounts(sms, sessionOf, prompt);
  addSmsLinks(sms, sessionOf, prompt);
  addSmsRoutes(sms, sessionOf);
  addSmsKeywords(sms, sessionOf, prompt);
  addSmsBlocked(sms, sessionOf);
  addSmsPairs(sms, sessionOf);
}
