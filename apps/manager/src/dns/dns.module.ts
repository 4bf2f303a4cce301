import { Module } from '@nestjs/common';
import { TypeOrmModule } from '@nestjs/typeorm';
import { kindController } from '../changes/kinds/kind-api.js';
import { ClusterViewReader } from '../fleet/machine-documents/cluster-view.reader.js';
import { MachineStatesModule } from '../fleet/machine-documents/machine-states.module.js';
import { MachinesModule } from '../fleet/machines/machines.module.js';
import { ObservationsModule } from '../fleet/observations/observations.module.js';
import { StoredDocumentsModule } from '../fleet/stored-documents/stored-documents.module.js';
import { AddressesModule } from '../load-balancing/addresses/addresses.module.js';
import { LoadBalancingModule } from '../load-balancing/services/load-balancing.module.js';
import { AlarmsModule } from '../records/alarms/alarms.module.js';
import { SitesModule } from '../sites/sites.module.js';
import { siteObjectsController } from '../sites/objects/site-objects.js';
import { SiteObjectsModule } from '../sites/objects/site-objects.module.js';
import { DnsBalancing } from './dns-balancing.js';
import { DNS_STEPS, DnsSections } from './dns-sections.js';
import { DnsServiceEntity } from './dns-service.entity.js';
import { dnsServiceApi, DnsServices } from './dns-services.service.js';
import { DnsWatch } from './dns-watch.js';
import { dnsZoneApi } from './dns-zone.dto.js';
import { DnsZoneToolsController } from './dns-zones.controller.js';
import { DnsZones } from './dns-zones.service.js';
import { NameServers } from './name-servers.js';
import { SecondaryChecks } from './secondary-checks.js';
import { SecondaryWatch } from './secondary-watch.js';
import { ZoneImports } from './zone-imports.js';
import { ZoneStatuses } from './zone-statuses.js';
import { DnsAvailability } from './dns-availability.js';

/** Authoritative DNS for the domains of sites. */
@Module({
  imports: [
    AddressesModule,
    AlarmsModule,
    SitesModule,
    LoadBalancingModule,
    MachinesModule,
    MachineStatesModule,
    ObservationsModule,
    SiteObjectsModule,
    StoredDocumentsModule,
    TypeOrmModule.forFeature([DnsServiceEntity]),
  ],
  controllers: [
    kindController(dnsServiceApi, DnsServices),
    siteObjectsController(dnsZoneApi, DnsZones),
    DnsZoneToolsController,
  ],
  providers: [
    DnsAvailability,
    DnsBalancing,
    DnsSections,
    DnsServices,
    DnsWatch,
    DnsZones,
    NameServers,
    SecondaryChecks,
    SecondaryWatch,
    ZoneImports,
    ZoneStatuses,
  ],
  exports: [DnsAvailability, DnsServices, DnsZones, ZoneImports],
})
export class DnsModule {
  constructor(view: ClusterViewReader, sections: DnsSections) {
    view.contributeSteps(DNS_STEPS);
    view.contributeSections((tx, context) => sections.read(tx, context));
  }
}
