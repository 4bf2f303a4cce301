import type { ViewedProvider } from '../fleet/machine-documents/cluster-view.js';
import { findProvider } from '../fleet/machine-documents/routed-addresses.js';
import type { Machine } from '../fleet/machines/machine.js';
import type { MailServiceSpec } from '../mail/model/mail-service.entity.js';
import { networkOf } from '../redundancy/groups/networks.js';

/** Warns if the node that recovers the mail service cannot hold the service's address. */
export function warnOfMailAddress(
  { address, prefixLength }: Pick<MailServiceSpec, 'address' | 'prefixLength'>,
  { name, addresses }: Pick<Machine, 'name' | 'addresses'>,
  addressProviders: readonly ViewedProvider[],
): string[] {
  const lead = `The mail service cannot start until you change its address, because ${address}`;
  if (prefixLength === null)
    return addresses.some((own) => own.address === address) ? [] : [`${lead} is not an address of ${name}.`];
  const isUsable = (networkOf(address, addresses) ?? findProvider(address, { addressProviders })) !== undefined;
  return isUsable ? [] : [`${lead} is in no network of ${name}.`];
}
