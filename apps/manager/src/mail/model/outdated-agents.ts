import { type MailSection, messagesVersionOf } from '#libs/contracts';
import type { ReportingNode } from '../../fleet/node-reports/reports.js';

/** The message version of release 0.4, which added layouts, apostrophes, blocked addresses and `mail.DOMAIN`. */
const CURRENT_MESSAGES = 4;

/** An agent of release 0.4 does not serve the certificate that app servers pin. */
export const servesPinnedCertificate = ({ messages }: { readonly messages: number }): boolean => messages >= 5;

/** The message version of release 0.5, which added the generations of mailboxes and the prefix of webmail's logins. */
export const GENERATIONS_MESSAGES = 5;

export const lacksGenerations = ({ report }: ReportingNode): boolean =>
  report !== null && messagesVersionOf(report.agentVersion) < GENERATIONS_MESSAGES;

export const hasOutdatedAgent = ({ report }: ReportingNode): boolean =>
  messagesVersionOf(report?.agentVersion) < CURRENT_MESSAGES;

export const hasApostrophe = (address: string): boolean => address.includes("'");

/** An older agent would show a later generation the messages of the first, so nobody may log in to it there. */
export function lockLaterGenerations(section: MailSection, messages: number, noLoginHash: string): MailSection {
  if (messages >= GENERATIONS_MESSAGES) return section;
  const domains = section.domains.map((domain) => ({
    ...domain,
    mailboxes: domain.mailboxes.map(({ generation, ...one }) =>
      generation === undefined ? one : { ...one, passwordHash: noLoginHash },
    ),
  }));
  return { ...section, domains };
}

/** An agent of release 0.3 would refuse its whole document because of one address with an apostrophe. */
export function toReadableSection(whole: MailSection, messages: number): MailSection {
  if (servesPinnedCertificate({ messages })) return whole;
  const { sitesCertificate: _, ...section } = whole;
  if (messages >= CURRENT_MESSAGES) return section;
  const isReadable = ({ address }: { readonly address: string }): boolean => !hasApostrophe(address);
  const domains = section.domains.map((domain) => ({
    ...domain,
    mailboxes: domain.mailboxes.filter(isReadable),
    forwarders: domain.forwarders.filter(isReadable),
  }));
  return { ...section, domains };
}
