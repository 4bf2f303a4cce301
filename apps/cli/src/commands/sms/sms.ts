import type { Command } from 'commander';
import type { SessionOf } from '../../session.js';
import type { Prompt } from '../../prompt.js';
import { addSmsAccounts } from './accounts.js';
import { addSmsBlocked } from './blocked.js';
import { addSmsCampaigns } from './campaigns.js';
import { addSmsGroups } from './groups.js';
import { addSmsKeywords } from './keywords.js';
import { addSmsLinks } from './links.js';
import { addSmsMessages } from './messages.js';
import { addSmsMonitors } from './monitors.js';
import { addSmsPairs } from './pairs.js';
import { addSmsReports } from './reports.js';
import { addSmsRoutes } from './routes.js';
import { addSmsStatus } from './status.js';

/** Adds `sms …`, which manages the SMS gateways on the nodes with the sms role. */
export function addSms(program: Command, sessionOf: SessionOf, prompt: Prompt): void {
  const sms = program.command('sms').description('manage the SMS gateway: accounts, links, routes and messages');
  addSmsStatus(sms, sessionOf);
  addSmsMessages(sms, sessionOf);
  addSmsCampaigns(sms, sessionOf);
  addSmsGroups(sms, sessionOf);
  addSmsMonitors(sms, sessionOf);
  addSmsReports(sms, sessionOf);
  addSmsAccounts(sms, sessionOf, prompt);
  addSmsLinks(sms, sessionOf, prompt);
  addSmsRoutes(sms, sessionOf);
  addSmsKeywords(sms, sessionOf, prompt);
  addSmsBlocked(sms, sessionOf);
  addSmsPairs(sms, sessionOf);
}
