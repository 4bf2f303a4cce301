import { type MailSection, messagesVersionOf } from '#libs/contracts';
import type { ReportingNode } from '../../fleet/node-reports/reports.js';

/** An agent of release 0.4 does not serve the certificate that app servers pin. */
export const servesPinnedCertificate = ({ messages }: { readonly messages: number }): boolean => messages >= 5;

/** The message version of release 0.5, which added the generations of mailboxes and the prefix of webmail's logins. */
export const GENERATIONS_MESSAGES = 5;

export const lacksGenerations = ({ report }: ReportingNode): boolean =>
  report !== null && messagesVersionOf(report.agentVersion) < GENERATIONS_MESSAGES;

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

export function toReadableSection(whole: MailSection, messages: number): MailSection {
  if (servesPinnedCertificate({ messages })) return whole;
  const { sitesCertificate: _, ...section } = whole;
  return section;
}
