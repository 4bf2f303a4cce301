export { visit, VISIT_STATES, type Visit } from './visit.js';
export { visitSftp } from './visit-sftp.js';
export { visitHttps } from './visit-https.js';
