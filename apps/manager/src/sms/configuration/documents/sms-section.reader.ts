import { Inject, Injectable } from '@nestjs/common';
import type { SmsSection, SmsSettings } from '#libs/contracts';
import type { EntityManager } from 'typeorm';
import { ManagerEndpointsService } from '../../../fleet/cluster/manager-endpoints.js';
import { readCluster } from '../../../fleet/cluster/read-cluster.js';
import type { MachineSections, SectionContext } from '../../../fleet/machine-documents/cluster-view.js';
import { readServiceCertificate } from '../../../https/model/service-certificates.js';
import { MANAGER_CONFIG, type ManagerConfig } from '../../../platform/config/manager-config.js';
import { readEntities } from '../../../platform/database/prepared.js';
import { SmsAccountEntity } from '../accounts/account.entity.js';
import { SmsBlockListEntity } from '../block-lists/block-list.entity.js';
import { SmsKeywordEntity } from '../keywords/keyword.entity.js';
import { SmsLinkEntity } from '../links/link.entity.js';
import { SmsPairEntity } from '../pairs/pair.entity.js';
import { SmsRouteEntity } from '../routes/route.entity.js';
import { readSmsSettings } from '../settings/read-settings.js';
import { isGateway, smsSection, type SmsView } from './sms-section.js';

/**
 * Used when this process does not serve the journal (port 0). The process that does is expected on the default port.
 */
const DEFAULT_JOURNAL_PORT = 7444;

/** An uploaded certificate takes precedence over the automatic one. */
async function readServedSettings(tx: EntityManager): Promise<SmsSettings> {
  const settings = await readSmsSettings(tx);
  const automatic = settings.certificate ? null : await readServiceCertificate(tx, 'sms');
  return automatic === null ? settings : { ...settings, certificate: automatic };
}

/** Builds the `sms` section of the configuration document of each node that runs a gateway. */
@Injectable()
export class SmsSectionReader {
  constructor(
    @Inject(MANAGER_CONFIG) private readonly config: ManagerConfig,
    private readonly endpoints: ManagerEndpointsService,
  ) {}

  async read(tx: EntityManager, context: SectionContext): Promise<ReadonlyMap<string, MachineSections>> {
    const gateways = context.machines.filter(isGateway);
    if (gateways.length === 0) return new Map();
    const sms = await this.section(tx, context);
    return new Map(gateways.map(({ id }) => [id, { sms }]));
  }

  /** Builds the gateways' configuration, even if the cluster has no gateways. */
  async section(
    tx: EntityManager,
    { machines, virtualIps }: Pick<SmsView, 'machines'> & Pick<SectionContext, 'virtualIps'>,
  ): Promise<SmsSection> {
    // Avoid virtual IPs as journal addresses, because they can move to another machine at any time.
    const borrowed = new Set(virtualIps.map(({ address }) => address));
    const { addresses } = this.endpoints.listEndpoints(await readCluster(tx));
    const own = addresses.filter((address) => !borrowed.has(address));
    return smsSection({
      machines,
      virtualIps: borrowed,
      journal: { addresses: own.length === 0 ? addresses : own, port: this.config.journalPort || DEFAULT_JOURNAL_PORT },
      settings: await readServedSettings(tx),
      accounts: await readEntities(tx, SmsAccountEntity, 'ORDER BY id'),
      links: await readEntities(tx, SmsLinkEntity, 'ORDER BY id'),
      routes: await readEntities(tx, SmsRouteEntity, 'ORDER BY "order", id'),
      keywords: await readEntities(tx, SmsKeywordEntity, 'ORDER BY "order", id'),
      pairs: await readEntities(tx, SmsPairEntity, 'ORDER BY id'),
      blockLists: await readEntities(tx, SmsBlockListEntity, 'ORDER BY id'),
    });
  }
}
