import { listClientCertificates } from './client-names.js';
import { renderPasswordFiles, renderSieve, renderUsers } from './dovecot-accounts.js';
import { type DovecotHost, renderDovecot } from './dovecot.js';
import type { MailPlan } from './mail-plan.js';
import { type MailPlaces, mailPathsOf } from './places.js';
import { renderPostfixFiles } from './postfix.js';
import { renderRspamdEntries } from './rspamd-entries.js';
import { renderRspamdFiles } from './rspamd.js';

export type MailProgram = 'postfix' | 'dovecot' | 'rspamd';

export interface MailFile {
  readonly text: string;
  /** Who may read the file besides root: the user of a program, or a site by its id. */
  readonly reader: MailProgram | number;
  /** The programs that read the file only when they start. */
  readonly reloads: readonly MailProgram[];
}

/** Renders everything that Postfix, Dovecot and rspamd read, by absolute path. */
export function renderMailFiles(plan: MailPlan, places: MailPlaces, host: DovecotHost): Map<string, MailFile> {
  const paths = mailPathsOf(places);
  const files = new Map<string, MailFile>();
  const add = (path: string, text: string, reader: MailFile['reader'], ...reloads: MailProgram[]): void =>
    void files.set(path, { text, reader, reloads });
  const { keyPem, certificatePem } = plan.service.certificate;
  add(paths.certificate, `${keyPem.trim()}\n${certificatePem.trim()}\n`, 'postfix', 'postfix', 'dovecot');
  for (const { path, text } of listClientCertificates(plan, paths)) add(path, text, 'postfix', 'postfix', 'dovecot');
  // Dovecot comes before Postfix, so that no mail is accepted for a mailbox that Dovecot does not know yet.
  for (const mailbox of plan.mailboxes)
    add(`${paths.sieve}/${mailbox.address}.sieve`, renderSieve(mailbox), mailbox.site.uid);
  add(paths.dovecotConfig, renderDovecot(plan, paths, host, places.sendmail), 'dovecot', 'dovecot');
  add(`${paths.dovecot}/users`, renderUsers(plan, host.version), 'dovecot');
  for (const [name, text] of Object.entries(renderPasswordFiles(plan, paths.dovecot, host.version)))
    add(`${paths.dovecot}/${name}`, text, 'dovecot');
  for (const [name, text] of renderRspamdEntries(plan, paths)) add(`${paths.rspamd}/${name}`, text, 'rspamd');
  for (const [name, text] of Object.entries(renderRspamdFiles(paths, plan.service.usesRspamdServices === true)))
    add(`${paths.rspamd}/${name}`, text, 'rspamd', 'rspamd');
  for (const [name, text] of Object.entries(renderPostfixFiles(plan, paths)))
    add(`${paths.postfix}/${name}`, text, 'postfix', 'postfix');
  return files;
}
