import { Injectable } from '@nestjs/common';
import type { AvailabilityState } from '../../fleet/availability/availability.dto.js';
import { HostingMeasures } from '../../sites/measures.js';
import type { Family, Sample } from './exposition.js';
import { gauge, gaugeFamily } from './gauge.js';

const UP_VALUES: Readonly<Record<AvailabilityState, number | null>> = {
  working: 1,
  partial: 1,
  waiting: 0,
  down: 0,
  starting: null,
  unknown: null,
  off: null,
};

/** Metrics for the state and disk usage of stores and sites, and for their automatic certificates. */
@Injectable()
export class HostingFamilies {
  constructor(private readonly measures: HostingMeasures) {}

  async read(): Promise<Family[]> {
    const { stores, sites } = await this.measures.read();
    const ofStores = (valueOf: (store: (typeof stores)[number]) => number | null): Sample[] =>
      stores.flatMap((store) => {
        const value = valueOf(store);
        return value === null ? [] : [{ labels: { store: store.store }, value }];
      });
    const limited = sites.filter(({ quotaBytes }) => quotaBytes > 0);
    const certificates = await this.measures.readCertificates();
    const judged = await this.measures.readAvailabilities();
    return [
      gauge(
        'site_up',
        'Whether the site serves its visitors, at least partly. Absent if it is off, starting or unknown.',
        judged.map(({ name, availability }) => [{ site: name }, UP_VALUES[availability.state]]),
      ),
      gaugeFamily(
        'site_certificate_expiry_timestamp_seconds',
        "When the site's automatic certificate expires.",
        certificates.flatMap(({ site, expiresAtMs }) =>
          expiresAtMs === null ? [] : [{ labels: { site }, value: expiresAtMs / 1000 }],
        ),
      ),
      gaugeFamily(
        'site_names_without_certificate',
        'Names of the site that its automatic certificate does not cover.',
        certificates.map(({ site, uncoveredNames }) => ({ labels: { site }, value: uncoveredNames })),
      ),
      gaugeFamily(
        'store_up',
        'Whether the store is available. Absent if its state is unknown.',
        ofStores(({ isReady }) => (isReady === null ? null : Number(isReady))),
      ),
      gaugeFamily(
        'store_size_bytes',
        'Size of the store.',
        ofStores(({ totalBytes }) => totalBytes),
      ),
      gaugeFamily(
        'store_free_bytes',
        'Free space on the store.',
        ofStores(({ freeBytes }) => freeBytes),
      ),
      gaugeFamily(
        'site_used_bytes',
        'Disk space used by the site, as counted against its quota.',
        sites.map(({ site, usedBytes }) => ({ labels: { site }, value: usedBytes })),
      ),
      gaugeFamily(
        'site_quota_bytes',
        'Disk quota of the site. Absent if the site has no quota.',
        limited.map(({ site, quotaBytes }) => ({ labels: { site }, value: quotaBytes })),
      ),
    ];
  }
}
