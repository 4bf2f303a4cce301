import type { MailSection, ServedDkimKey, ServedMailRelay } from '#libs/contracts';

type Change = (secret: string) => string;

export const inRelay = ({ login, ...relay }: ServedMailRelay, change: Change): ServedMailRelay => ({
  ...relay,
  login: login && { ...login, password: change(login.password) },
});

const inDkimKey = (key: ServedDkimKey, change: Change): ServedDkimKey => ({ ...key, keyPem: change(key.keyPem) });

/** Returns the section with each key, password and hash replaced by the result of `change`. */
export const inMail = (section: MailSection, change: Change): MailSection => ({
  ...section,
  certificate: { ...section.certificate, keyPem: change(section.certificate.keyPem) },
  ...(section.sitesCertificate && {
    sitesCertificate: { ...section.sitesCertificate, keyPem: change(section.sitesCertificate.keyPem) },
  }),
  sitesPassword: change(section.sitesPassword),
  ...(section.dkimKeys && { dkimKeys: section.dkimKeys.map((key) => inDkimKey(key, change)) }),
  ...(section.rotatedSitesPassword !== undefined && { rotatedSitesPassword: change(section.rotatedSitesPassword) }),
  relay: section.relay && inRelay(section.relay, change),
  domains: section.domains.map((domain) => ({
    ...domain,
    dkimKeyPem: change(domain.dkimKeyPem),
    ...(domain.nextDkimKey && { nextDkimKey: inDkimKey(domain.nextDkimKey, change) }),
    ...(domain.certificate && { certificate: { ...domain.certificate, keyPem: change(domain.certificate.keyPem) } }),
    mailboxes: domain.mailboxes.map((mailbox) => ({ ...mailbox, passwordHash: change(mailbox.passwordHash) })),
  })),
});
