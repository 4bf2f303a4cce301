import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { z } from 'zod';
import { firewallNetwork, firewallSource, interfacePattern, line } from '#libs/contracts';
import { MACHINE_ROLES } from '#libs/domain';
import { kindOf } from '#libs/kinds';
import { fieldSchemas } from '../../changes/kinds/field-schemas.js';
import type { KindApi } from '../../changes/kinds/kind-api.js';
import { kindBodies } from '../../changes/kinds/kind-bodies.js';
import { KindObjects } from '../../changes/kinds/kind-objects.js';
import { KindServices } from '../../changes/kinds/kind-services.js';
import {
  FirewallEntity,
  FirewallRuleEntity,
  type FirewallRuleSpec,
  type FirewallSpec,
  readFirewall,
} from './firewall.entity.js';
import { parseTraffic } from './own-rules.js';

const LIST_MAX = 100;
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
  constructor(services: KindServices) {
    super(services, firewallApi, { entity: FirewallEntity, lock: 'firewall' });
  }

  protected override async completeSpec(
    tx: EntityManager,
    written: Partial<FirewallSpec>,
    present: FirewallEntity | null,
    row: FirewallEntity,
  ): Promise<FirewallSpec> {
    await this.assertIsOnlyOne(tx, present);
    return super.completeSpec(tx, written, present, row);
  }
}

@Injectable()
export class FirewallRules extends KindObjects<FirewallRuleEntity, Partial<FirewallRuleSpec>> {
  constructor(services: KindServices) {
    super(services, firewallRuleApi, { entity: FirewallRuleEntity, lock: 'firewall' });
  }

  override async hint(): Promise<string | null> {
    const { enabled } = await readFirewall(this.services.transactor.reader);
    return enabled ? null : 'The firewall is off, so its rules have no effect yet.';
  }
}
