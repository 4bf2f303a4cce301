import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { z } from 'zod';
import { DomainError } from '#libs/errors';
import { kindOf } from '#libs/kinds';
import { readPhoneNumber } from '#libs/sms';
import type { KindApi } from '../../changes/kinds/kind-api.js';
import { kindBodies } from '../../changes/kinds/kind-bodies.js';
import { KindObjects, toObjectView } from '../../changes/kinds/kind-objects.js';
import { KindServices } from '../../changes/kinds/kind-services.js';
import { rowsOf } from '../../platform/database/rows-of.js';
import { invalidInput } from '../../platform/http/problems/validation.pipe.js';
import { readSmsSettings } from '../configuration/settings/read-settings.js';
import { type Contact, SmsGroupEntity } from './group.entity.js';

const MEMBERS_MAX = 1000;
const member = z.strictObject({
  number: z.string().max(40).describe('A phone number in any common notation.'),
  name: z
    .string()
    .max(100)
    .regex(/^[^\p{Cc}\p{Cs}]*$/u, 'must be one line of text'),
});
const written = z.strictObject({
  members: z
    .array(member.partial({ name: true }))
    .max(MEMBERS_MAX)
    .optional(),
});
type WrittenGroup = z.input<typeof written>;

const kind = kindOf('sms-group');
export const groupApi: KindApi = {
  kind,
  bodies: kindBodies(kind, { written, shown: z.strictObject({ members: z.array(member) }) }),
};

/** Manages the contact groups, to which campaigns and host monitors send. */
@Injectable()
export class SmsGroups extends KindObjects<SmsGroupEntity, WrittenGroup> {
  constructor(services: KindServices) {
    super(services, groupApi, { entity: SmsGroupEntity, lock: 'sms' });
  }

  override views(rows: readonly SmsGroupEntity[]): Promise<object[]> {
    return Promise.resolve(rows.map((row) => ({ ...toObjectView(row), spec: row.spec })));
  }

  protected override async completeSpec(
    tx: EntityManager,
    { members }: WrittenGroup,
    present: SmsGroupEntity | null,
  ): Promise<SmsGroupEntity['spec']> {
    if (members === undefined) return present?.spec ?? { members: [] };
    const { country } = await readSmsSettings(tx);
    const contacts = new Map<string, Contact>();
    for (const [index, { number, name = '' }] of members.entries()) {
      const read = readPhoneNumber(number, country);
      if ('fault' in read) throw invalidInput([{ pointer: `/spec/members/${index}/number`, message: read.fault }]);
      contacts.set(read.number, { number: `+${read.number}`, name: name.trim() });
    }
    return { members: [...contacts.values()] };
  }

  protected override async assertUnused(tx: EntityManager, { id, name }: SmsGroupEntity): Promise<void> {
    const [monitor] = await rowsOf<{ name: string }>(
      tx,
      `SELECT name FROM sms_monitor WHERE spec ->> 'groupId' = $1 ORDER BY name LIMIT 1`,
      [id],
    );
    if (monitor === undefined) return;
    throw new DomainError('conflict', `The host monitor ${monitor.name} notifies the contact group ${name}.`, {
      hint: 'Give the monitor another group first.',
    });
  }
}

/** `pointer` is the place of the name in the request. */
export async function findGroup(tx: EntityManager, name: string, pointer: string): Promise<SmsGroupEntity> {
  const group = await tx.findOneBy(SmsGroupEntity, { name });
  if (group === null) throw invalidInput([{ pointer, message: 'is not the name of a contact group' }]);
  return group;
}
