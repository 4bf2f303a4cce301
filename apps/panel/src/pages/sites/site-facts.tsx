import type { ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { texts } from '../../texts/index.js';
import { space } from '../../ui/space.js';
import { StateLabel } from '../../ui/state-label.js';
import { Ago } from '../../ui/time.js';
import { HttpsLabel } from '../https/https-card.js';

type Site = Schemas['SiteView'];
const t = texts.sitePage;

/** The state of HTTPS, whether the certificate is uploaded or automatic. */
export function judgeHttps({ spec, status }: Site): Schemas['HttpsState'] | 'expired' {
  if (status.certificate !== null && Date.parse(status.certificate.expiresAt) < Date.now()) return 'expired';
  return spec.certificate === null ? status.automaticHttps.state : 'secured';
}

export function SiteHttps({ site }: { site: Site }): ReactElement {
  const state = judgeHttps(site);
  return state === 'expired' ? (
    <StateLabel state="down" text={t.expired} />
  ) : state === 'partial' ? (
    <StateLabel state="degraded" text={t.partly} />
  ) : (
    <HttpsLabel state={state} />
  );
}

export const describePhp = ({ spec }: Site): string =>
  spec.php ? (spec.phpSettings.version ?? t.phpNewest) : t.phpOff;

/** Returns null until the site has been measured. */
export function describeDisk({ spec: { quotaBytes }, status: { usedBytes } }: Site): string | null {
  if (usedBytes === null) return null;
  return quotaBytes === 0 ? space(usedBytes) : texts.sites.of(space(usedBytes), space(quotaBytes));
}

/** A site is only as safe as the older of the backups of its files and its databases. */
export function findLastBackup({ status: { backup } }: Site): string | null {
  const [files, databases] = [backup.files.backedUpAt, backup.databases?.backedUpAt ?? null];
  return files !== null && databases !== null && databases < files ? databases : files;
}

export function LastBackup({ site }: { site: Site }): ReactElement {
  const at = findLastBackup(site);
  return (
    <>
      <Ago at={at} />
      {at !== null && site.status.backup.databases?.backedUpAt === null && (
        <div className="soft">{t.databasesNotBackedUp}</div>
      )}
    </>
  );
}

/** The address at which a visitor opens the site. */
export function buildSiteUrl({ spec, status }: Site): string {
  const domain = spec.domains.find((one) => !one.startsWith('*')) ?? spec.domains[0]?.replace('*', 'www');
  const host = spec.requestSettings.canonicalHost ?? domain;
  const isWaiting = status.automaticHttps.names.some(({ name, isSecured }) => name === host && !isSecured);
  return `${status.certificate === null || (spec.certificate === null && isWaiting) ? 'http' : 'https'}://${host}/`;
}
