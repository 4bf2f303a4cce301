export * from './domain-input.js';
export { type AccessRules, translateHtaccess } from './htaccess/rules.js';
export { type AccessEntry, type LogEntry, parseAccessLine, parseErrorLine, parsePhpLine } from './log-lines.js';
export { renderNginx } from './nginx.js';
export { mailDirectoryOf, PHP_GRACE_SECONDS, poolsDirectoryOf, renderPhpFpm, sendmailCommandOf } from './php-fpm.js';
export {
  HEALTH_PATH,
  SITES_FOLDER,
  WEB_RUN_DIRECTORY,
  WEB_USER,
  type PhpPool,
  type SiteMode,
  type WebPlaces,
  type WebSite,
} from './site.js';
export { accountNameFor } from './service-users.js';
