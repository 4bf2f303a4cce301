export { createEd25519Key, createHostKeys, deriveEd25519Key, type HostKey, readEd25519PublicKey } from './host-keys.js';
export { hashPassword, matchesPasswordHash } from './password-hash.js';
export { readPublicKeys } from './pasted-keys.js';
export {
  readFailedLogins,
  renderBlockList,
  renderGroups,
  renderKeyFile,
  renderProftpd,
  renderUsers,
  type ProftpdPlaces,
  type UploadLogin,
} from './proftpd.js';
export { keyBlobOf, keyFingerprintOf } from './ssh-wire.js';
export { renderAuthorizedKeys, renderShellPam, renderShellUsers, renderSshd, SESSIONS_PER_CONNECTION } from './sshd.js';
