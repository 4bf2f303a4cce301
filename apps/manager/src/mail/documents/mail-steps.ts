import { isDeepStrictEqual } from 'node:util';
import type { MailSection, SingleMailSection } from '#libs/contracts';
import type { PlannedStep, SectionSteps } from '../../fleet/machine-documents/section-steps.js';

function listSteps(before: MailSection | undefined, after: MailSection | undefined): PlannedStep[] {
  if (after === undefined)
    return before === undefined ? [] : [{ command: 'stop the mail servers', reason: 'the node no longer serves mail' }];
  if (before === undefined) return [{ command: 'configure the mail servers', reason: 'the node has the role mail' }];
  const former = new Map(before.domains.map((one) => [one.domain, one]));
  const changed = after.domains.filter((one) => !isDeepStrictEqual(former.get(one.domain), one));
  for (const { domain } of after.domains) former.delete(domain);
  const hasSameSettings = isDeepStrictEqual({ ...before, domains: [] }, { ...after, domains: [] });
  return [
    ...(hasSameSettings ? [] : [{ command: 'reconfigure the mail servers', reason: 'their settings have changed' }]),
    ...changed.map(({ domain }) => ({
      command: `update the mail domain ${domain}`,
      reason: 'it or its addresses have changed',
    })),
    ...[...former.keys()].map((domain) => ({ command: `remove the mail domain ${domain}`, reason: 'no site has it' })),
  ];
}

function listSingleSteps(before: SingleMailSection | undefined, after: SingleMailSection | undefined): PlannedStep[] {
  if (before === undefined && after !== undefined)
    return [{ command: 'serve mail without a writer role', reason: 'the mail service has no standby' }];
  if (before !== undefined && after === undefined)
    return [{ command: 'stop serving mail without a writer role', reason: 'the node is no longer the only mail node' }];
  return [];
}

export const MAIL_STEPS: SectionSteps = { mail: listSteps, singleMail: listSingleSteps };
