import { isIPv4 } from 'node:net';
import { DomainError } from '#libs/errors';
import type { NodeAddress, SectionContext } from '../../fleet/machine-documents/cluster-view.js';
import { invalidInput } from '../../platform/http/problems/validation.pipe.js';
import { listMailNodes } from '../model/mail-nodes.js';
import type { MailServiceSpec } from '../model/mail-service.entity.js';

/** Chooses the address of a mail service that was given none. */
export function chooseNodeAddress({ machines, nodeAddresses = [] }: SectionContext): string {
  const usable = nodeAddresses.filter(({ address }) => isIPv4(address));
  const chosen = usable.find(({ nodeId }) => listMailNodes(machines).some(({ id }) => id === nodeId)) ?? usable[0];
  if (chosen !== undefined) return chosen.address;
  throw invalidInput([
    { pointer: '/spec/address', message: 'is required, because the cluster has no IPv4 node address' },
  ]);
}

export function assertServesMail({ address, nodeId }: NodeAddress, { machines }: SectionContext): void {
  if (listMailNodes(machines).some(({ id, sections }) => id === nodeId && sections?.includes('singleMail'))) return;
  const name = machines.find(({ id }) => id === nodeId)?.name ?? 'a removed node';
  throw new DomainError('conflict', `${address} is the address of ${name}, which cannot run the mail service.`, {
    hint: 'Give that node the roles mail and app-server.',
  });
}

/** Finds the node address that a service has left when it has `address`. */
export function findFormerAddress(before: MailServiceSpec | undefined, address: string): string | undefined {
  const former = before?.prefixLength === null && before.address !== address ? before.address : before?.formerAddress;
  return former === address ? undefined : former;
}
