import { Entity, type EntityManager } from 'typeorm';
import type { KindOf, SpecOf } from '#libs/kinds';
import { SpecEntity } from '../../changes/kinds/spec.entity.js';
import { readEntities } from '../../platform/database/prepared.js';

export type FirewallSpec = Pick<SpecOf<KindOf<'firewall'>>, 'enabled' | 'panelSources' | 'memberNetworks'> & {
  /** Release 0.4 did not store this. */
  readonly keepListeners?: boolean;
};
export type FirewallRuleSpec = SpecOf<KindOf<'firewall-rule'>>;

@Entity('firewall')
export class FirewallEntity extends SpecEntity {
  declare spec: FirewallSpec;
}

@Entity('firewall_rule')
export class FirewallRuleEntity extends SpecEntity {
  declare spec: FirewallRuleSpec;
}

/** An undo can bring back a second firewall; the newest one then counts. */
export async function readFirewall(tx: EntityManager): Promise<FirewallSpec> {
  const [firewall] = await readEntities(tx, FirewallEntity, 'ORDER BY id DESC LIMIT 1');
  return firewall?.spec ?? { enabled: false, panelSources: [], memberNetworks: [] };
}
