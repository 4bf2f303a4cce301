import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { z } from 'zod';
import { ADDRESS_PROVIDERS_MAX, line, name, PROVIDER_NETWORKS_MAX } from '#libs/contracts';
import { DomainError } from '#libs/errors';
import { kindOf } from '#libs/kinds';
import { fieldSchemas } from '../../changes/kinds/field-schemas.js';
import type { KindApi } from '../../changes/kinds/kind-api.js';
import { kindBodies } from '../../changes/kinds/kind-bodies.js';
import { KindObjects } from '../../changes/kinds/kind-objects.js';
import { KindServices } from '../../changes/kinds/kind-services.js';
import { ClusterViewReader } from '../../fleet/machine-documents/cluster-view.reader.js';
import { Reports } from '../../fleet/node-reports/reports.js';
import { AddressProviderEntity, type AddressProviderSpec, toNetwork } from './address-provider.entity.js';
import { normalizeAccess, normalizeAddresses, overlaps, refuse } from './provider-rules.js';
import { listRoleCandidacies } from './provider-sections.js';
import { AddressProviderStatus } from './provider-status.dto.js';
import { judgeProvider } from './provider-status.js';

const kind = kindOf('address-provider');
const rules = {
  addresses: z.array(line(60)).min(1).max(PROVIDER_NETWORKS_MAX),
  login: line(200),
  program: z
    .string()
    .refine(
      (text) => text === '' || name.safeParse(text).success,
      'must be the name of a file, without a directory or arguments',
    ),
};

export const addressProviderApi: KindApi = {
  kind,
  bodies: kindBodies(kind, { ...fieldSchemas(kind, rules), status: AddressProviderStatus }),
  refusals: ['conflict'],
};

/** Manages the hosting providers that route addresses to the nodes. Only the agents call them. */
@Injectable()
export class AddressProviders extends KindObjects<AddressProviderEntity, Partial<AddressProviderSpec>> {
  constructor(
    services: KindServices,
    private readonly cluster: ClusterViewReader,
    private readonly reports: Reports,
  ) {
    super(services, addressProviderApi, { entity: AddressProviderEntity, lock: 'hosting' });
  }

  override async views(rows: readonly AddressProviderEntity[]): Promise<object[]> {
    const views = await super.views(rows);
    const nodes = await this.reports.readAll();
    return rows.map(({ id, spec }, index) => ({ ...views[index], status: judgeProvider(id, spec.addresses, nodes) }));
  }

  override hint(): string {
    return 'The nodes now check the provider. Its status shows the result in a few seconds.';
  }

  protected override async completeSpec(
    tx: EntityManager,
    written: Partial<AddressProviderSpec>,
    present: AddressProviderEntity | null,
    row: AddressProviderEntity,
  ): Promise<AddressProviderSpec> {
    const merged = await super.completeSpec(tx, written, present, row);
    const spec = { ...normalizeAccess(merged), addresses: normalizeAddresses(merged) };
    const added = spec.addresses.filter((one) => present?.spec.addresses.includes(one) !== true);
    await this.assertFitsCluster(tx, row.id, { ...spec, addresses: added });
    if (present === null) return spec;
    await this.assertRolesKeepAddresses(tx, present.spec.addresses, spec.addresses);
    // Otherwise, whoever may change the provider could have the stored secret sent to a server of their own.
    const hasNewRecipient = (['type', 'endpoint', 'program'] as const).some(
      (field) => spec[field] !== present.spec[field],
    );
    if (hasNewRecipient && spec.secret !== '' && typeof written.secret !== 'string')
      throw refuse('secret', 'must be given again when the type, the endpoint or the program changes');
    return spec;
  }

  protected override assertUnused(tx: EntityManager, { spec }: AddressProviderEntity): Promise<void> {
    return this.assertRolesKeepAddresses(tx, spec.addresses, []);
  }

  private async assertFitsCluster(
    tx: EntityManager,
    id: string,
    { addresses, login }: AddressProviderSpec,
  ): Promise<void> {
    const { machines, addressProviders = [] } = await this.cluster.context(tx);
    const others = addressProviders.filter((other) => other.id !== id);
    if (others.length >= ADDRESS_PROVIDERS_MAX)
      throw new DomainError('conflict', `A cluster can have at most ${ADDRESS_PROVIDERS_MAX} address providers.`);
    const twin = others.find((other) => login !== '' && other.login === login);
    if (twin !== undefined)
      throw refuse(
        'login',
        `belongs to the provider ${twin.name}: add the addresses there, because they share a rate limit`,
      );
    for (const text of addresses) {
      const network = toNetwork(text);
      const other = others.find(({ networks }) => networks.some((one) => overlaps(one, network)));
      if (other !== undefined) throw refuse('addresses', `has ${text}, which the provider ${other.name} already moves`);
      const node = machines.find((one) => one.addresses.some(({ address }) => overlaps(toNetwork(address), network)));
      if (node !== undefined)
        throw new DomainError('conflict', `${node.name} has ${text} in its own network configuration.`, {
          hint: "A node's main address cannot move. Remove a floating IP from that configuration, because the agent adds it.",
        });
    }
  }

  /** A role whose address is neither routed nor in a network of its nodes would stop. */
  private async assertRolesKeepAddresses(
    tx: EntityManager,
    before: readonly string[],
    after: readonly string[],
  ): Promise<void> {
    const view = await this.cluster.read(tx);
    for (const { address, nodeId } of listRoleCandidacies(view)) {
      const host = toNetwork(address);
      const remaining = [...after.map(toNetwork), ...(view.machines.find(({ id }) => id === nodeId)?.addresses ?? [])];
      if (before.some((text) => overlaps(toNetwork(text), host)) && !remaining.some((one) => overlaps(one, host)))
        throw new DomainError(
          'conflict',
          `A service uses ${address}, which only this provider can route to the nodes.`,
          {
            hint: 'Give that service another address, or remove it first.',
          },
        );
    }
  }
}
