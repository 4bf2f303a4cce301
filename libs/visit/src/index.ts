export { visit, VISIT_STATES, type Visit } from './visit.js';
export { visitSftp } from './visit-sftp.js';
