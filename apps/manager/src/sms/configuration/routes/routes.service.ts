import { Injectable } from '@nestjs/common';
import { readSender } from '#libs/sms';
import type { EntityManager } from 'typeorm';
import { KindObjects, toObjectView } from '../../../changes/kinds/kind-objects.js';
import { KindServices } from '../../../changes/kinds/kind-services.js';
import { invalidInput } from '../../../platform/http/problems/validation.pipe.js';
import { given } from '../../../platform/schemas/written.js';
import { HiddenRules, includesAll } from '../objects/hidden-rules.js';
import { readPrefix } from '../objects/read-numbers.js';
import { nextOrder } from '../objects/next-order.js';
import { readSmsSettings } from '../settings/read-settings.js';
import { SmsRouteEntity } from './route.entity.js';
import { findParts, namesOfParts } from './route-parts.js';
import { routeApi, type ShownRoute, type SmsRouteSpec, type WrittenRoute } from './route.schemas.js';

const DEFAULTS: Omit<SmsRouteSpec, 'order' | 'links'> = {
  prefixes: [],
  senders: [],
  accountIds: [],
  classes: [],
  choice: 'order',
};

const NO_LINK = { pointer: '/spec/links', message: 'is missing: a route needs at least one link' };

const covers = (wide: SmsRouteSpec, narrow: SmsRouteSpec): boolean =>
  includesAll(wide.senders, narrow.senders) &&
  includesAll(wide.accountIds, narrow.accountIds) &&
  includesAll(wide.classes, narrow.classes) &&
  includesAll(wide.prefixes, narrow.prefixes, (prefix, longer) => longer.startsWith(prefix));

const HIDDEN = new HiddenRules<SmsRouteSpec>({
  // A second route for exactly the same messages is meant as a fallback.
  hides: (front, behind) => covers(front, behind) && !covers(behind, front),
  describe: (front, { name }) =>
    `The route ${front.name} comes first and matches all messages of ${name}, so ${name} is only its fallback. Give ${name} a lower order than ${front.name}, which has ${front.spec.order}.`,
});

/** Manages the routes, which decide the link that a message uses. */
@Injectable()
export class SmsRoutes extends KindObjects<SmsRouteEntity, WrittenRoute> {
  constructor(services: KindServices) {
    super(services, routeApi, { entity: SmsRouteEntity, lock: 'sms' });
  }

  override async views(rows: readonly SmsRouteEntity[]): Promise<object[]> {
    const { reader } = this.services.transactor;
    const [nameOf, all] = [await namesOfParts(reader), await this.readWhere(reader, 'true')];
    return rows.map((row) => ({
      ...toObjectView(row),
      spec: showRoute(row.spec, nameOf),
      status: HIDDEN.describeStatus(row, all),
    }));
  }

  override async hint(row: SmsRouteEntity): Promise<string | null> {
    return HIDDEN.describeChange(row, await this.readWhere(this.services.transactor.reader, 'true'));
  }

  protected override async completeSpec(
    tx: EntityManager,
    { prefixes, links, accounts, senders, ...written }: WrittenRoute,
    present: SmsRouteEntity | null,
  ): Promise<SmsRouteSpec> {
    const before = present?.spec;
    const { country } = await readSmsSettings(tx);
    const found = await findParts(tx, 'sms_link', links?.map(({ link }) => link) ?? [], (at) => `links/${at}/link`);
    const owners = await findParts(tx, 'sms_account', accounts ?? [], (at) => `accounts/${at}`);
    const read = (prefixes ?? []).map(readPrefix);
    const faults = [
      ...found.faults,
      ...owners.faults,
      ...read.flatMap((one, at) => ('fault' in one ? [{ pointer: `/spec/prefixes/${at}`, message: one.fault }] : [])),
      ...(links === undefined && before === undefined ? [NO_LINK] : []),
    ];
    if (faults.length > 0) throw invalidInput(faults);
    const digits = read.flatMap((one) => ('digits' in one ? [one.digits] : []));
    return {
      order: before?.order ?? (await nextOrder(tx, 'sms_route')),
      ...DEFAULTS,
      links: [],
      ...before,
      ...given(written),
      ...(senders === undefined ? {} : { senders: senders.map((sender) => readSender(sender, country)) }),
      ...(prefixes === undefined ? {} : { prefixes: [...new Set(digits)] }),
      ...(accounts === undefined ? {} : { accountIds: [...owners.ids] }),
      ...(links === undefined
        ? {}
        : { links: found.ids.map((linkId, at) => ({ linkId, weight: links[at]?.weight ?? 1 })) }),
    };
  }
}

/** `nameOf` looks up the name of a link or an account. A deleted one is shown by its id. */
function showRoute({ accountIds, links, ...spec }: SmsRouteSpec, nameOf: (id: string) => string): ShownRoute {
  return {
    ...spec,
    accounts: accountIds.map(nameOf),
    links: links.map(({ linkId, weight }) => ({ link: nameOf(linkId), weight })),
  };
}
