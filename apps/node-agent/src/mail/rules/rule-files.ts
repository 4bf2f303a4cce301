import { embedFile } from '#libs/host';
import type { MailFile, MailPaths } from '#libs/mail';

const MODULES = {
  bodies: embedFile(import.meta.url, './bodies.lua'),
  entries: embedFile(import.meta.url, './entries.lua'),
  feeds: embedFile(import.meta.url, './feeds.lua'),
  incoming: embedFile(import.meta.url, './incoming.lua'),
  limits: embedFile(import.meta.url, './limits.lua'),
  main: embedFile(import.meta.url, './main.lua'),
  nesting: embedFile(import.meta.url, './nesting.lua'),
  recipients: embedFile(import.meta.url, './recipients.lua'),
  signing: embedFile(import.meta.url, './signing.lua'),
  srs: embedFile(import.meta.url, './srs.lua'),
  submitted: embedFile(import.meta.url, './submitted.lua'),
  'warm-up': embedFile(import.meta.url, './warm-up.lua'),
  watchdog: embedFile(import.meta.url, './watchdog.lua'),
};

/** Lists the Lua modules that rspamd loads, by absolute path. The prefix keeps them apart from rspamd's own modules. */
export const listRuleFiles = (paths: MailPaths): [string, MailFile][] =>
  Object.entries(MODULES).map(([name, text]) => [
    `${paths.rspamd}/directorate-${name}.lua`,
    { text, reader: 'rspamd', reloads: ['rspamd'] },
  ]);
