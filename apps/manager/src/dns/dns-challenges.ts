import { setTimeout as sleep } from 'node:timers/promises';
import { Injectable } from '@nestjs/common';
import type { DnsChallenge } from '#libs/acme';
import { type DnsRecord, isInZone, toRelative } from '#libs/dns';
import { ChangesService } from '../changes/changes.service.js';
import { SYSTEM_ACTOR } from '../platform/actor/system-actor.js';
import { lockUntilCommit } from '../platform/database/advisory-locks.js';
import { Transactor } from '../platform/database/transactor.js';
import { findSite } from '../sites/objects/owning-site.js';
import { readDnsService } from './dns-service.entity.js';
import { findObstacle, hasAlias, type PlacedZone, readZonesOfSites } from './dns-zone.js';
import { judgeZoneOn, NameServers } from './name-servers.js';

const CHALLENGE_TTL_SECONDS = 5;
const POLL_MS = 250;
const NODES_PATIENCE_MS = 60_000;
/** The CA can ask a secondary, which needs a moment to copy the zone after it was notified. */
const SECONDARIES_MS = 30_000;

/** The zone in which the challenge for a wildcard can be published, or why there is none. */
type WildcardZone =
  | { readonly domain: string; readonly nameServers: readonly string[] }
  | { readonly obstacle: string };

/** Publishes the TXT records by which a CA validates wildcard domains (DNS-01). */
@Injectable()
export class DnsChallenges {
  constructor(
    private readonly nameServers: NameServers,
    private readonly changes: ChangesService,
    private readonly transactor: Transactor,
  ) {}

  async findZoneOf(wildcard: string): Promise<WildcardZone> {
    const service = await readDnsService(this.transactor.reader);
    const zone = service && (await this.findZone(wildcard));
    if (service === undefined || zone === undefined)
      return {
        obstacle: 'A wildcard can be validated only through DNS. Add a DNS zone to the site, or upload a certificate.',
      };
    if (hasAlias(zone.spec, challengeNameOf(wildcard, zone)))
      return {
        obstacle: `Remove the CNAME record ${challengeNameOf(wildcard, zone)} from the zone ${zone.spec.domain}.`,
      };
    return { domain: zone.spec.domain, nameServers: service.spec.nameServers };
  }

  /** Runs `validate` while all name servers that answer have the records of these challenges. */
  async whilePublished(
    challenges: readonly DnsChallenge[],
    signal: AbortSignal,
    validate: () => Promise<void>,
  ): Promise<void> {
    const zones = new Map<string, { readonly zone: PlacedZone; readonly records: DnsRecord[] }>();
    for (const { name: wildcard, text } of challenges) {
      const zone = await this.findZone(wildcard);
      if (zone === undefined) throw new Error(`The site of ${wildcard} no longer has a DNS zone for it.`);
      const record: DnsRecord = {
        name: challengeNameOf(wildcard, zone),
        type: 'TXT',
        ttl: CHALLENGE_TTL_SECONDS,
        value: `"${text}"`,
      };
      zones.set(zone.id, { zone, records: [...(zones.get(zone.id)?.records ?? []), record] });
    }
    try {
      for (const { zone, records } of zones.values()) await this.setRecords(zone, records);
      for (const { zone } of zones.values()) await this.waitForNodes(zone, signal);
      const service = await readDnsService(this.transactor.reader);
      if (service?.spec.secondaries.length !== 0) await sleep(SECONDARIES_MS, undefined, { signal });
      await validate();
    } finally {
      // A record that stays behind is harmless, and the next order replaces it.
      for (const { zone } of zones.values()) await this.setRecords(zone, []).catch(() => undefined);
    }
  }

  private async findZone(wildcard: string): Promise<PlacedZone | undefined> {
    const { reader } = this.transactor;
    const site = await findSite(reader, wildcard);
    const zones = site === null ? [] : await readZonesOfSites(reader, [site.id]);
    return zones.find((zone) => isInZone(wildcard, zone.spec.domain) && findObstacle(zone, zones) === null);
  }

  private async setRecords({ id, spec }: PlacedZone, challenges: readonly DnsRecord[]): Promise<void> {
    await this.changes.apply({
      actor: SYSTEM_ACTOR,
      dryRun: false,
      action: 'dns-zone.challenge',
      title: `${challenges.length === 0 ? 'Remove' : 'Publish'} the CA's challenge in the zone ${spec.domain}`,
      work: async (tx) => {
        await lockUntilCommit(tx, 'hosting');
        await tx.query('UPDATE site_object SET runtime = runtime || $2 WHERE id = $1', [id, { challenges }]);
        const subject = { type: 'dns-zone', id, name: spec.domain };
        return { subject, before: null, after: { challenges: challenges.length }, object: null };
      },
    });
  }

  /** A node that is silent, or whose name server does not answer, gets no questions, so it is not waited for. */
  private async waitForNodes({ id, siteId, spec }: PlacedZone, signal: AbortSignal): Promise<void> {
    const stored = (await readZonesOfSites(this.transactor.reader, [siteId])).find((zone) => zone.id === id);
    const serial = stored?.serial ?? 0;
    for (let waitedMs = 0; ; waitedMs += POLL_MS) {
      const answering = (await this.nameServers.read()).filter(({ report }) => report?.nameServer?.isServing === true);
      const late = answering.map((server) => judgeZoneOn(server, { id, serial })).find(({ state }) => state !== 'up');
      if (answering.length > 0 && late === undefined) return;
      if (waitedMs >= NODES_PATIENCE_MS)
        throw new Error(
          `The CA's challenge did not reach the zone ${spec.domain}. ${late?.reason ?? 'No name server answers.'}`,
        );
      await sleep(POLL_MS, undefined, { signal });
    }
  }
}

const challengeNameOf = (wildcard: string, { spec }: PlacedZone): string =>
  toRelative(wildcard.replace('*', '_acme-challenge'), spec.domain);
