import { Entity, type EntityManager } from 'typeorm';
import type { ServedMailRelay } from '#libs/contracts';
import type { KindOf, SpecOf } from '#libs/kinds';
import { SpecEntity } from '../../changes/kinds/spec.entity.js';
import { readEntities } from '../../platform/database/prepared.js';

export type MailRelaySpec = SpecOf<KindOf<'mail-relay'>>;

@Entity('mail_relay')
export class MailRelayEntity extends SpecEntity {
  declare spec: MailRelaySpec;
}

/** Reads the relay that the sites use. An undo can bring back a second relay; the newest one then counts. */
export async function readMailRelay(tx: EntityManager): Promise<MailRelayEntity | undefined> {
  const [relay] = await readEntities(tx, MailRelayEntity, 'ORDER BY id DESC LIMIT 1');
  return relay;
}

/** The password stays encrypted until the document is sent. */
export function toServedRelay({
  spec: { host, port, encryption, login, password, sender },
}: MailRelayEntity): ServedMailRelay {
  return { host, port, encryption, sender, login: login === '' ? null : { user: login, password } };
}
