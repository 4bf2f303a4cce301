import type { EntityManager } from 'typeorm';
import type { DocumentSections } from '#libs/contracts';
import type { SectionContext } from '../fleet/machine-documents/cluster-view.js';
import type { SectionSteps } from '../fleet/machine-documents/section-steps.js';
import { readThumbprint } from './model/read-certificates.js';
import { readServiceDomains } from './model/service-certificates.js';
import { readAnsweringNodes } from './answering-nodes.js';

/** App servers answer for all services, because port 80 of a service's address may be balanced to them. */
export async function readChallengeSections(
  tx: EntityManager,
  { machines }: SectionContext,
): Promise<ReadonlyMap<string, DocumentSections>> {
  const services = await readServiceDomains(tx);
  const acmeThumbprint = services.length === 0 ? null : await readThumbprint(tx);
  if (acmeThumbprint === null) return new Map();
  const answers = await readAnsweringNodes(tx);
  return new Map(
    machines.flatMap((machine) => {
      const own = services.filter(({ service }) => answers(service, machine) || answers('site', machine));
      const domains = own.flatMap((one) => one.domains);
      return domains.length === 0 ? [] : [[machine.id, { challenges: { acmeThumbprint, domains } }] as const];
    }),
  );
}

export const CHALLENGE_STEPS: SectionSteps = {
  challenges: (before, after) => {
    if (before?.domains.join() === after?.domains.join()) return [];
    const command =
      after === undefined
        ? 'stop answering ACME challenges'
        : `answer ACME challenges for ${after.domains.join(', ')} on port 80`;
    return [{ command, reason: 'the service domains or the certificate authorities have changed' }];
  },
};
