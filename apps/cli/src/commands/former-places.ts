import type { Command } from 'commander';
import type { SessionOf } from '../session.js';
import type { Prompt } from '../prompt.js';
import { addDatabaseServiceVerbs } from './databases/database-services.js';
import { addDatabaseUserVerbs, addDatabaseVerbs } from './databases/databases.js';
import { addDnsServiceVerbs, addZoneVerbs } from './dns/dns.js';
import { addMailRelayVerbs } from './mail/mail-relays.js';
import { addMailServiceVerbs, addQueueVerbs } from './mail/mail-services.js';
import { addForwarderVerbs, addMailboxVerbs, addMailDomainVerbs } from './mail/mail.js';
import { addScheduleVerbs, addSiteBackupVerbs } from './backups/site-backups.js';

type AddVerbs = (noun: Command, sessionOf: SessionOf, prompt: Prompt) => void;

/** Adds the commands that have moved at their released places too. Scripts may use them, but the help omits them. */
export function addFormerPlaces(program: Command, sites: Command, sessionOf: SessionOf, prompt: Prompt): void {
  const addNoun = (parent: Command, name: string, currentPath: string, ...verbs: AddVerbs[]): Command => {
    const noun = parent.command(name, { hidden: true }).description(`the former name of "directorate ${currentPath}"`);
    for (const addVerbs of verbs) addVerbs(noun, sessionOf, prompt);
    return noun;
  };
  addNoun(program, 'database-services', 'databases services', addDatabaseServiceVerbs).alias('database-service');
  addNoun(sites, 'databases', 'databases', addDatabaseVerbs).alias('database');
  addNoun(sites, 'database-users', 'databases users', addDatabaseUserVerbs).alias('database-user');
  addNoun(sites, 'dns-zones', 'dns', addZoneVerbs).alias('dns');
  addNoun(sites, 'dns-services', 'dns services', addDnsServiceVerbs);
  addNoun(sites, 'backups', 'backups', addSiteBackupVerbs);
  addNoun(sites, 'backup-schedules', 'backups schedules', addScheduleVerbs);
  addNoun(sites, 'mail-services', 'mail services', addMailServiceVerbs, addQueueVerbs);
  addNoun(sites, 'mail-relays', 'mail relays', addMailRelayVerbs);
  addNoun(sites, 'mail-domains', 'mail domains', addMailDomainVerbs);
  addNoun(sites, 'mailboxes', 'mail mailboxes', addMailboxVerbs);
  addNoun(sites, 'mail-forwarders', 'mail forwarders', addForwarderVerbs);
}
