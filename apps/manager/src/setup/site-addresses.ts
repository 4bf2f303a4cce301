import { type ApiClient, type Schemas, unwrap } from '#libs/api-client';
import { isInNetwork, isPrivateAddress } from '#libs/domain';
import { finish } from './api-steps.js';
import type { HostingPlan } from './hosting-plan.js';
import type { PrintLine } from './print-line.js';

type Address = Schemas['AddressView'];
type Node = Schemas['NodeView'];

/** Gives the cluster an address for its sites unless it has one, and prints where their domains must point. */
export async function provideSiteAddresses(
  api: ApiClient,
  node: Node,
  plan: HostingPlan,
  print: PrintLine,
): Promise<void> {
  const known = await listAddresses(api, plan.isGiven ? { address: plan.address } : {});
  const { id, spec } =
    known.find((one) => one.spec.nodeId === null) ?? known[0] ?? (await addAddresses(api, node, plan));
  const publicAddress = plan.publicAddress ?? spec.publicAddress;
  if (publicAddress !== spec.publicAddress) {
    const params = { path: { id }, header: { 'If-Match': '*' } };
    unwrap(await api.PATCH('/api/v1/addresses/{id}', { params, body: { spec: { publicAddress } } }));
  }
  const paired = (await listAddresses(api, {})).filter((one) => one.spec.pairedWith === spec.address);
  const published = [publicAddress ?? spec.address, ...paired.map((one) => one.spec.address)];
  print(
    `${spec.nodeId === null ? 'Virtual IP' : 'Address   '}    ${published.join(' and ')}: point the domains of your sites there`,
  );
  if (spec.nodeId === null || publicAddress !== null || !isPrivateAddress(spec.address)) return;
  print(`              ${spec.address} is private. If your provider translates a public address to it (1:1 NAT),`);
  print('              run this command again with --public-address ADDRESS.');
}

async function listAddresses(api: ApiClient, filter: { readonly address?: string }): Promise<Address[]> {
  return unwrap(await api.GET('/api/v1/addresses', { params: { query: { ...filter, purpose: 'virtual-ip' } } })).body
    .items;
}

async function addAddresses(
  api: ApiClient,
  { id: nodeId, spec }: Node,
  { address, isOwn, ipv6Address }: HostingPlan,
): Promise<Address> {
  const network = spec.addresses.find((own) => isInNetwork(address, own.address, own.prefixLength));
  const added = await addAddress(api, isOwn ? { address, nodeId } : { ...network, address });
  const ipv6 = spec.addresses.find((own) => own.address === ipv6Address)?.address;
  if (ipv6 !== undefined && (await listAddresses(api, { address: ipv6 })).length === 0)
    await addAddress(api, { address: ipv6, nodeId, pairedWith: address });
  return added;
}

async function addAddress(api: ApiClient, spec: Schemas['AddressSpec']): Promise<Address> {
  const { body } = unwrap(await api.POST('/api/v1/addresses', { body: { spec } }));
  await finish(api, body);
  if (body.object === null) throw new Error('The manager returned no address');
  return body.object;
}
