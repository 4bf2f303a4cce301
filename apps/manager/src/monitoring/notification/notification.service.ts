import { isIPv6 } from 'node:net';
import { Injectable } from '@nestjs/common';
import { recipientsOf, shownAs } from '#libs/notify';
import { readPhoneNumber, readSender } from '#libs/sms';
import type { EntityManager } from 'typeorm';
import { type ChangeResult, ChangesService } from '../../changes/changes.service.js';
import { ManagerEndpointsService } from '../../fleet/cluster/manager-endpoints.js';
import { readCluster } from '../../fleet/cluster/read-cluster.js';
import type { Actor } from '../../platform/actor/actor.js';
import { Clock } from '../../platform/config/clock.js';
import { readEntities } from '../../platform/database/prepared.js';
import { rowsOf } from '../../platform/database/rows-of.js';
import { Transactor } from '../../platform/database/transactor.js';
import { assertMatches, type Precondition } from '../../platform/http/headers/etag.js';
import { invalidInput } from '../../platform/http/problems/validation.pipe.js';
import { readSmsSettings } from '../../sms/configuration/settings/read-settings.js';
import type { Reach } from './courier.js';
import { showMailServer } from './mail-settings.js';
import type { NotificationSpecPatch, NotificationSpecView, NotificationView } from './notification.dto.js';
import { NOTIFICATION_ID, NotificationEntity } from './notification.entity.js';
import { NoticeOutbox } from './outbox.js';
import { markAllNotified } from './notified-alarms.js';
import { WaySettings } from './way-settings.js';
import { readAddressBook } from '../../load-balancing/addresses/address-book.js';
import { readPanelAddress } from '../../load-balancing/services/panel-service.js';

/** The default sender ID. It has 11 letters, the most that an SMS sender ID allows. */
const SENDER = 'Directorate';

/** Manages the notification settings. The only nodes that receive them are the manager watchdogs. */
@Injectable()
export class NotificationService {
  constructor(
    private readonly transactor: Transactor,
    private readonly changes: ChangesService,
    private readonly ways: WaySettings,
    private readonly outbox: NoticeOutbox,
    private readonly endpoints: ManagerEndpointsService,
    private readonly clock: Clock,
  ) {}

  /** Returns the defaults, with revision 0, if the settings were never changed. */
  async get(tx: EntityManager = this.transactor.reader): Promise<NotificationEntity> {
    const [row] = await readEntities(tx, NotificationEntity, '');
    if (row !== undefined) return row;
    const now = this.clock.now();
    return Object.assign(new NotificationEntity(), {
      id: NOTIFICATION_ID,
      revision: 0,
      createdAt: now,
      updatedAt: now,
      isEnabled: false,
      emails: [],
      phones: [],
      sender: SENDER,
      leastSeverity: 'warning',
      mail: null,
      provider: null,
      snmp: null,
      panelUrl: null,
      repeatMinutes: null,
      escalation: null,
      mutedUntil: null,
    });
  }

  patch(
    actor: Actor,
    spec: NotificationSpecPatch,
    precondition: Precondition,
    dryRun: boolean,
  ): Promise<ChangeResult<NotificationEntity>> {
    return this.changes.apply({
      actor,
      dryRun,
      action: 'alarm-notification.update',
      title: 'Change the alarm notification settings',
      work: async (tx) => {
        const row = await this.get(tx);
        assertMatches(precondition, row.revision);
        const [before, wasEnabled] = [audited(row), row.isEnabled];
        await this.apply(tx, row, spec);
        await this.applyWays(row, spec);
        guardResetLinks(row, spec, actor);
        const object = await tx.save(row);
        // Do not send notifications for alarms that were raised while notifications were disabled.
        if (object.isEnabled && !wasEnabled) await markAllNotified(tx, this.clock.now());
        await this.outbox.keepOnly(tx, object.isEnabled ? recipientsOf(object) : []);
        const subject = { type: 'alarm-notification', id: object.id, name: 'alarm notification' };
        return { subject, before, after: audited(object), object };
      },
    });
  }

  async view(row: NotificationEntity): Promise<NotificationView> {
    const { id, revision, createdAt, updatedAt } = row;
    const mutedUntil = row.mutedUntil !== null && row.mutedUntil > this.clock.now() ? row.mutedUntil : null;
    const waiting = await this.outbox.waiting();
    for (const one of waiting) one.to = shownAs(one);
    return {
      id,
      revision,
      createdAt,
      updatedAt,
      spec: { enabled: row.isEnabled, ...shown(row) },
      status: { mutedUntil, waiting },
    };
  }

  async reachIfEnabled(tx: EntityManager = this.transactor.reader): Promise<Reach | null> {
    const settings = await this.get(tx);
    return settings.isEnabled ? this.reachOf(settings, tx) : null;
  }

  async reachOf(settings: NotificationEntity, tx: EntityManager = this.transactor.reader): Promise<Reach> {
    const cluster = (await readCluster(tx)).name ?? SENDER;
    const mail = settings.mail ?? (await readSmsSettings(tx)).mail;
    const gateways = await rowsOf(tx, `SELECT id FROM machine WHERE 'sms' = ANY(roles) LIMIT 1`);
    return { settings, cluster, mail, usesGateways: gateways.length > 0 || settings.provider === null };
  }

  /** Returns the URL of the panel's alarms page, or undefined if the manager has no address. */
  async linkToAlarms({ panelUrl }: Pick<NotificationEntity, 'panelUrl'>): Promise<string | undefined> {
    if (panelUrl !== null) return `${panelUrl}/panel/alarms`;
    const { reader } = this.transactor;
    const { addresses, apiPort } = this.endpoints.listOutsideEndpoints(await readCluster(reader));
    const inner = (await readPanelAddress(reader)) ?? addresses[0];
    if (inner === undefined) return undefined;
    const address = (await readAddressBook(reader)).toPublic(inner);
    return `https://${isIPv6(address) ? `[${address}]` : address}:${apiPort}/panel/alarms`;
  }

  private async applyWays(row: NotificationEntity, spec: NotificationSpecPatch): Promise<void> {
    const { provider, snmp, panelUrl, repeatMinutes, muteMinutes } = spec;
    if (panelUrl !== undefined) row.panelUrl = panelUrl === null ? null : readOrigin(panelUrl);
    if (provider !== undefined) row.provider = await this.ways.provider(provider, row.provider);
    if (snmp !== undefined) row.snmp = await this.ways.snmp(snmp, row.snmp);
    if (repeatMinutes !== undefined) row.repeatMinutes = repeatMinutes;
    if (muteMinutes === undefined) return;
    row.mutedUntil = muteMinutes === null ? null : new Date(this.clock.now().getTime() + muteMinutes * 60_000);
  }

  private async apply(tx: EntityManager, row: NotificationEntity, spec: NotificationSpecPatch): Promise<void> {
    const settings = await readSmsSettings(tx);
    row.isEnabled = spec.enabled ?? row.isEnabled;
    row.emails = spec.emails ?? row.emails;
    if (spec.phones !== undefined) row.phones = numbersOf(spec.phones, settings.country, '/spec/phones');
    if (spec.escalation !== undefined) row.escalation = escalationOf(spec.escalation, settings.country);
    row.sender = spec.sender === undefined ? row.sender : readSender(spec.sender, settings.country);
    row.leastSeverity = spec.leastSeverity ?? row.leastSeverity;
    if (spec.mail !== undefined) row.mail = await this.ways.mail(spec.mail, row.mail);
    if (recipientsOf(row).every(({ way }) => way !== 'mail') || (row.mail ?? settings.mail) !== null) return;
    throw invalidInput([{ pointer: '/spec/mail', message: 'is missing: a mail server is required to send e-mail' }]);
  }
}

/** Whoever chooses the mail server or the panel's URL could read the password reset links of all customers. */
function guardResetLinks(row: NotificationEntity, { mail, panelUrl }: NotificationSpecPatch, actor: Actor): void {
  const isForAlarmsOnly = !actor.scopes.has('accounts:write');
  const isChosen = mail !== undefined || (panelUrl !== undefined && isForAlarmsOnly);
  if (row.mail !== null && isChosen) row.mail = { ...row.mail, isForAlarmsOnly };
}

/** The panel's path is fixed, so the URL of any of its pages can be pasted. */
function readOrigin(text: string): string {
  const url = URL.parse(text.trim());
  if (url?.protocol === 'https:' || url?.protocol === 'http:') return url.origin;
  throw invalidInput([{ pointer: '/spec/panelUrl', message: 'must be a URL such as https://panel.example:7443' }]);
}

type Country = Parameters<typeof readPhoneNumber>[1];

function numbersOf(phones: readonly string[], country: Country, pointer: string): string[] {
  const read = phones.map((phone) => readPhoneNumber(phone, country));
  const faults = read.flatMap((one, at) =>
    'fault' in one ? [{ pointer: `${pointer}/${at}`, message: one.fault }] : [],
  );
  if (faults.length > 0) throw invalidInput(faults);
  return read.flatMap((one) => ('number' in one ? [one.number] : []));
}

function escalationOf(spec: NotificationEntity['escalation'], country: Country): NotificationEntity['escalation'] {
  if (spec === null) return null;
  const { afterMinutes, emails, phones } = spec;
  const pointer = '/spec/escalation/phones';
  if (emails.length + phones.length === 0)
    throw invalidInput([{ pointer, message: 'must contain a phone number if there is no e-mail address' }]);
  return { afterMinutes, emails, phones: numbersOf(phones, country, pointer) };
}

/** Returns the settings without their secrets. */
function shown(row: NotificationEntity): Omit<NotificationSpecView, 'enabled'> {
  const { emails, phones, sender, leastSeverity, mail, provider, snmp, repeatMinutes, escalation } = row;
  return {
    emails,
    phones,
    sender,
    leastSeverity,
    mail: mail && showMailServer(mail),
    panelUrl: row.panelUrl,
    repeatMinutes,
    escalation,
    provider: provider && { url: provider.url, body: provider.body, headers: provider.headers },
    snmp: snmp && { receivers: snmp.receivers, inform: snmp.inform, oid: snmp.oid },
  };
}

const audited = (row: NotificationEntity): object => ({
  isEnabled: row.isEnabled,
  ...shown(row),
  mutedUntil: row.mutedUntil?.toISOString() ?? null,
  // Only the first characters of each encrypted secret are included. They are part of the random nonce, so the audit
  // log shows that a secret was changed without revealing it.
  seals: [row.provider?.sealedSecret, row.snmp?.sealedCommunity, row.mail?.login?.sealedPassword].map(
    (sealed) => sealed?.slice(0, 8) ?? null,
  ),
});
