export { APACHE_PORTS, apacheAddressOf, apacheCertificateOf, renderApache } from './apache.js';
export * from './domain-input.js';
export { type Decision, decideAccess } from './htaccess/decide.js';
export { MAX_FILE_BYTES as MAX_HTACCESS_BYTES } from './htaccess/directives.js';
export { ADDRESSES_PREFIX, HOST_NAMES_VARIABLE } from './htaccess/host-names.js';
export { isApplicationFile } from './htaccess/passenger.js';
export type { CheckedRequest } from './htaccess/request.js';
export { closeDirectory, compileHtaccess, type HtaccessRules } from './htaccess/rules.js';
export { type ExaminedHtaccess, examineHtaccessFiles } from './htaccess/examine.js';
export { inheritHtaccess } from './htaccess/inherit.js';
export {
  type AccessEntry,
  type LogEntry,
  parseAccessLine,
  parseApacheLine,
  parseErrorLine,
  parsePhpLine,
} from './log-lines.js';
export { PLAIN_TEXT_FILE } from './media-types.js';
export { isSameForCachedPage } from './nginx-cache.js';
export {
  CHECK_HEADERS,
  checkerSocketOf,
  type CheckQuestion,
  parseCheckQuestion,
  parseSiteTraits,
} from './nginx-checker.js';
export { renderStoreNginx, storeNginxNameOf } from './nginx-files.js';
export { renderFrontNginx } from './nginx-front.js';
export { storeDetoursOf, storeSocketOf, storeSocketsOf } from './nginx-hop.js';
export * from './page-cache.js';
export {
  apacheNameOf,
  MAIL_REFUSAL,
  mailDirectoryOf,
  PHP_GRACE_SECONDS,
  poolsDirectoryOf,
  renderPhpFpm,
  sendmailCommandOf,
} from './php-fpm.js';
export {
  HEALTH_PATH,
  sandboxDirectoryOf,
  scriptCacheDirectoryOf,
  storeLinksOf,
  SITES_FOLDER,
  WEB_CACHE_DIRECTORY,
  WEB_RUN_DIRECTORY,
  WEB_USER,
  type PhpPool,
  type PhpSurroundings,
  type SiteApache,
  type SiteMode,
  type StoreState,
  type WebPlaces,
  type WebSite,
} from './site.js';
export { listProtectedAreas, passwordsDirectoryOf } from './protected-areas.js';
export { PRIVATE_FILE } from './private-files.js';
export { listIndexFiles } from './request-pages.js';
export { accountNameFor } from './service-users.js';
export { visit, VISIT_STATES, type Visit } from './visit/visit.js';
export { visitSftp } from './visit/visit-sftp.js';
export { visitHttps } from './visit/visit-https.js';
export { hashDirectoryPassword, matchesDirectoryPassword } from './requests/password-hash.js';
export { findRedirectLoop } from './requests/redirect-loops.js';
export { foldCase, readRedirectTarget, readRulePath, type RuleInput, toHostName } from './requests/rule-input.js';
export {
  type FrontTool,
  listFrontTools,
  TOOL_FILES,
  TOOL_UPLOAD_MEGABYTES,
  toolsDirectoryOf,
  toolSocketOf,
} from './nginx-tools.js';
export { MORE_SPACE, severalWebRoots, tooLargeForSite } from './import-refusals.js';
