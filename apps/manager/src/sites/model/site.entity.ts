import { Column, Entity } from 'typeorm';
import type { PhpSettings, RequestSettings } from '#libs/contracts';
import { SettingColumns } from './setting-columns.js';
import type { AllSiteLimits } from './site-totals.js';
import type { DomainOrigin, SiteState } from './site.js';

@Entity('site')
export class SiteEntity extends SettingColumns {
  /** The name of the site's Linux user and directory. It never changes and is never reused. */
  @Column('text')
  name!: string;

  @Column('int')
  uid!: number;

  /** The site's domains in ASCII form, without `www.`. The first domain is the site's display name. */
  @Column('text', { array: true })
  domains!: string[];

  /** The domains that neither a TXT record nor an operator has confirmed. */
  @Column('jsonb', { default: {} })
  unprovenDomains!: Readonly<Record<string, DomainOrigin>>;

  @Column('char', { length: 26 })
  storeId!: string;

  /** The disk quota. 0 means no limit. */
  @Column('float8')
  quotaBytes!: number;

  @Column('text')
  virtualIp!: string;

  /** Whether `short_open_tag` is on unless a `.user.ini` turns it off. False for sites from before release 0.4. */
  @Column('boolean', { default: false })
  hasShortTags!: boolean;

  @Column('jsonb', { default: {} })
  phpSettings!: PhpSettings;

  @Column('jsonb', { default: {} })
  requestSettings!: RequestSettings;

  /** The limits that differ from the defaults. */
  @Column('jsonb', { default: {} })
  limits!: Partial<AllSiteLimits>;

  /** The name of the store that the site was on at the upgrade to release 0.4. It never changes. Null for newer sites. */
  @Column('text', { nullable: true })
  formerStore!: string | null;

  /** This time and `phpRestartedAt` only increase, and are not part of the configuration's revisions. */
  @Column('timestamptz', { nullable: true })
  pagesPurgedAt!: Date | null;

  @Column('timestamptz', { nullable: true })
  phpRestartedAt!: Date | null;

  /** When the app servers were last asked to end all processes of the site. It is not part of the revisions either. */
  @Column('timestamptz', { nullable: true })
  processesEndedAt!: Date | null;

  /** In PEM format: the site's certificate first, then the intermediate certificates. */
  @Column('text', { nullable: true })
  certificate!: string | null;

  /** The private key of the certificate, encrypted. */
  @Column('text', { nullable: true })
  certificateKey!: string | null;

  @Column('boolean')
  redirectsToHttps!: boolean;

  @Column('text')
  state!: SiteState;

  @Column('char', { length: 26, nullable: true })
  accountId!: string | null;

  /** True if the site is suspended only because its account is, and therefore resumes with it. */
  @Column('boolean', { default: false })
  isSuspendedWithAccount!: boolean;

  /** True if the holder of a grant suspended or deleted the site, and may therefore bring it back. */
  @Column('boolean', { default: false })
  stoppedByGrant!: boolean;

  /**
   * Set when a grant holder deletes the site. Lists the domains of other customers that were parents or subdomains of
   * the site's domains at that time, each as `SITE_ID DOMAIN`.
   */
  @Column('text', { array: true, nullable: true })
  domainsAroundAtDeletion!: string[] | null;

  @Column('timestamptz', { nullable: true })
  archivedAt!: Date | null;
}
