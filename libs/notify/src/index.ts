export { deliver } from './deliver.js';
export { collectNews, FLAPPING, type StoredAlarm } from './flapping.js';
export { isFinal, type News } from './news.js';
export {
  buildAnnouncement,
  keyOf,
  type Notice,
  noticesOf,
  type Recipient,
  recipientsOf,
  shownAs,
  type Way,
  WAYS,
} from './notices.js';
export { inspectMailServer, type MailServerProof, sendPinnedMail } from './pinned-mail.js';
export { post, type PostAnswer } from './post.js';
export { resolveOutside } from './resolve-outside.js';
export { IMPLICIT_TLS_PORT, sendMail } from './send-mail.js';
export { readReceiver } from './snmp.js';
export { resolveTarget, urlFault } from './target.js';
export { UnwrittenAlarm } from './unwritten-alarm.js';
