import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { z } from 'zod';
import { firewallNetwork, firewallSource, interfacePattern, line, messagesVersionOf, SITES } from '#libs/contracts';
import { MACHINE_ROLES } from '#libs/domain';
import { DomainError } from '#libs/errors';
import { kindOf } from '#libs/kinds';
import { fieldSchemas } from '../../changes/kinds/field-schemas.js';
import type { KindApi } from '../../changes/kinds/kind-api.js';
import { kindBodies } from '../../changes/kinds/kind-bodies.js';
import { KindObjects } from '../../changes/kinds/kind-objects.js';
import { KindServices } from '../../changes/kinds/kind-services.js';
import { MachineRepository } from '../../fleet/machines/machine.repository.js';
import { invalidInput } from '../../platform/http/problems/validation.pipe.js';
import {
  FirewallEntity,
  FirewallRuleEntity,
  type FirewallRuleSpec,
  type FirewallSpec,
  readFirewall,
} from './firewall.entity.js';
import { parseTraffic } from './own-rules.js';

const LIST_MAX = 100;
/** The message version that introduced `keepsListeners`. */
const KEPT_LISTENERS_SINCE = 5;
const [firewall, rule] = [kindOf('firewall'), kindOf('firewall-rule')];
const networks = z.array(firewallNetwork).max(LIST_MAX);
const traffic = line(30).refine(
  (text) => parseTraffic(text).length > 0,
  'must name a protocol and ports, such as tcp/9100 or udp/60000-61000, or be a protocol such as gre, or the word all',
);

export const firewallApi: KindApi = {
  kind: firewall,
  bodies: kindBodies(firewall, fieldSchemas(firewall, { panelSources: networks, memberNetworks: networks })),
  refusals: ['conflict'],
};

export const firewallRuleApi: KindApi = {
  kind: rule,
  bodies: kindBodies(
    rule,
    fieldSchemas(rule, {
      ports: z.array(traffic).min(1).max(LIST_MAX),
      sources: z.array(firewallSource).max(LIST_MAX),
      roles: z.array(z.enum(MACHINE_ROLES)).max(MACHINE_ROLES.length),
      interface: interfacePattern.or(z.literal('')),
    }),
  ),
};

/** Manages the settings of the firewall. A cluster has at most one. */
@Injectable()
export class Firewalls extends KindObjects<FirewallEntity, Partial<FirewallSpec>> {
  constructor(
    services: KindServices,
    private readonly machines: MachineRepository,
  ) {
    super(services, firewallApi, { entity: FirewallEntity, lock: 'firewall' });
  }

  override async views(rows: readonly FirewallEntity[]): Promise<object[]> {
    const views = (await super.views(rows)) as { spec: FirewallSpec }[];
    return views.map((view) => ({ ...view, spec: { ...view.spec, keepListeners: view.spec.keepListeners ?? false } }));
  }

  protected override async completeSpec(
    tx: EntityManager,
    written: Partial<FirewallSpec>,
    present: FirewallEntity | null,
    row: FirewallEntity,
  ): Promise<FirewallSpec> {
    await this.assertIsOnlyOne(tx, present);
    const spec = await super.completeSpec(tx, written, present, row);
    if (keepsListeners(spec) && !keepsListeners(present?.spec)) await this.assertAgentsKeepListeners(tx);
    return spec;
  }

  private async assertAgentsKeepListeners(tx: EntityManager): Promise<void> {
    const names = (await this.machines.list(tx))
      .filter(({ state }) => state === 'member' || state === 'quarantined')
      .filter(({ facts }) => messagesVersionOf(facts?.agentVersion) < KEPT_LISTENERS_SINCE)
      .map(({ name }) => name);
    if (names.length === 0) return;
    throw new DomainError('conflict', `The agent on ${names.join(', ')} is too old to keep listeners open.`, {
      hint: 'Update the agent there. Or add firewall rules for those programs, and turn this setting off (--close-listeners).',
    });
  }
}

const keepsListeners = (spec: FirewallSpec | undefined): boolean =>
  spec?.enabled === true && spec.keepListeners === true;

@Injectable()
export class FirewallRules extends KindObjects<FirewallRuleEntity, Partial<FirewallRuleSpec>> {
  constructor(services: KindServices) {
    super(services, firewallRuleApi, { entity: FirewallRuleEntity, lock: 'firewall' });
  }

  protected override async completeSpec(
    tx: EntityManager,
    written: Partial<FirewallRuleSpec>,
    present: FirewallRuleEntity | null,
    row: FirewallRuleEntity,
  ): Promise<FirewallRuleSpec> {
    const spec = await super.completeSpec(tx, written, present, row);
    if (spec.sources.includes(SITES) && (spec.action === 'block' || spec.interface !== '')) {
      const message = 'can contain sites only in an allow rule without an interface';
      throw invalidInput([{ pointer: '/spec/sources', message }]);
    }
    return spec;
  }

  override async hint(): Promise<string | null> {
    const { enabled } = await readFirewall(this.services.transactor.reader);
    return enabled ? null : 'The firewall is off, so only rules for the source sites have an effect.';
  }
}
