import { Injectable } from '@nestjs/common';
import type { SmsTransport } from '#libs/contracts';
import { DomainError, type FieldFault } from '#libs/errors';
import type { EntityManager } from 'typeorm';
import { KindObjects, toObjectView } from '../../../changes/kinds/kind-objects.js';
import { KindServices } from '../../../changes/kinds/kind-services.js';
import { MachineRepository } from '../../../fleet/machines/machine.repository.js';
import { namesIn } from '../../../platform/common/names-in.js';
import { rowsOf } from '../../../platform/database/rows-of.js';
import { invalidInput } from '../../../platform/http/problems/validation.pipe.js';
import { given } from '../../../platform/schemas/written.js';
import { findCountryFaults } from '../objects/country-faults.js';
import { SmsLinkEntity } from './link.entity.js';
import { linkApi, type ShownLink, type SmsLinkSpec, type WrittenLink, type WrittenTransport } from './link.schemas.js';
import { completeTransport, secretsIn, shownTransport, usesSecret, withSecrets } from './transport.js';

const DEFAULTS: Omit<SmsLinkSpec, 'transport'> = {
  enabled: true,
  nodeIds: [],
  takeover: 'automatic',
  heldBy: null,
  messagesPerSecond: null,
  messagesPerDay: null,
  cost: 0,
};

/** Manages the links, which are the connections to providers and modems. */
@Injectable()
export class SmsLinks extends KindObjects<SmsLinkEntity, WrittenLink> {
  constructor(
    services: KindServices,
    private readonly machines: MachineRepository,
  ) {
    super(services, linkApi, { entity: SmsLinkEntity, lock: 'sms' });
  }

  override views(rows: readonly SmsLinkEntity[]): Promise<object[]> {
    return Promise.resolve(rows.map((row) => ({ ...toObjectView(row), spec: showLink(row.spec) })));
  }

  protected override async completeSpec(
    tx: EntityManager,
    { transport, ...written }: WrittenLink,
    present: SmsLinkEntity | null,
  ): Promise<SmsLinkSpec> {
    const before = present?.spec ?? null;
    const spec = {
      ...DEFAULTS,
      ...before,
      ...given(written),
      transport: await this.transport(transport, before?.transport ?? null),
    };
    const faults = await this.nodeFaults(tx, written, spec);
    faults.push(...findCountryFaults(written.country));
    if (faults.length > 0) throw invalidInput(faults);
    return spec;
  }

  protected override async assertUnused(tx: EntityManager, { id, name }: SmsLinkEntity): Promise<void> {
    const routes = await rowsOf<{ name: string }>(
      tx,
      `SELECT name FROM sms_route WHERE spec -> 'links' @> $1::jsonb ORDER BY name`,
      [JSON.stringify([{ linkId: id }])],
    );
    if (routes.length === 0) return;
    throw new DomainError('conflict', `The SMS link ${name} is used by the route ${namesIn(routes)}.`, {
      hint: 'Give those routes another link first, or delete them.',
    });
  }

  private async transport(written: WrittenTransport | undefined, before: SmsTransport | null): Promise<SmsTransport> {
    if (written === undefined) {
      if (before !== null) return before;
      throw invalidInput([
        { pointer: '/spec/transport', message: 'is missing: a link needs a transport to reach its provider' },
      ]);
    }
    const whole = completeTransport(written, before);
    if (Array.isArray(whole)) throw invalidInput(whole);
    const secrets = before?.kind === written.kind ? secretsIn(before) : new Map<string, string | null>();
    for (const [place, secret] of secretsIn(written)) {
      if (secret !== null) secrets.set(place, secret === '' ? null : await this.services.encryptSecret(secret));
    }
    const encrypted = withSecrets(whole, (place) => secrets.get(place) ?? null);
    if (encrypted.kind === 'http' && encrypted.receiptKey === null) {
      throw invalidInput([
        {
          pointer: '/spec/transport/receiptKey',
          message: 'is missing: without a key, anybody could forge delivery receipts',
        },
      ]);
    }
    const wantsSecret = encrypted.kind === 'http' && usesSecret(JSON.stringify(encrypted));
    if (!wantsSecret || encrypted.secret !== null) return encrypted;
    throw invalidInput([
      { pointer: '/spec/transport/secret', message: 'is missing: the request template uses {secret}' },
    ]);
  }

  /** Checks only the nodes in this request, because a node that was stored earlier may have been removed since. */
  private async nodeFaults(tx: EntityManager, written: WrittenLink, spec: SmsLinkSpec): Promise<FieldFault[]> {
    const named = [
      ...(written.nodeIds ?? []).map((id, index) => ({ id, pointer: `/spec/nodeIds/${index}` })),
      ...(typeof written.heldBy === 'string' ? [{ id: written.heldBy, pointer: '/spec/heldBy' }] : []),
    ];
    if (named.length === 0) return [];
    const machines = await this.machines.list(tx);
    const gateways = machines.filter(({ roles, state }) => roles.includes('sms') && state === 'member');
    const names = gateways.map(({ name, id }) => `${name} (${id})`).join(', ');
    const hint = gateways.length === 0 ? 'Give a node the role sms first.' : `Gateways run on ${names}.`;
    return named.flatMap(({ id, pointer }): FieldFault[] => {
      if (!gateways.some((gateway) => gateway.id === id)) {
        const node = machines.find((machine) => machine.id === id);
        const message =
          node === undefined ? 'is not a node of this cluster' : `${node.name} does not have the role sms`;
        return [{ pointer, message, hint }];
      }
      const isAllowed = pointer !== '/spec/heldBy' || spec.nodeIds.length === 0 || spec.nodeIds.includes(id);
      return isAllowed
        ? []
        : [{ pointer, message: 'is not one of the nodes that may hold the link', hint: 'Add it to nodeIds.' }];
    });
  }
}

const showLink = (spec: SmsLinkSpec): ShownLink => ({
  country: null,
  ...spec,
  transport: shownTransport(spec.transport),
});
