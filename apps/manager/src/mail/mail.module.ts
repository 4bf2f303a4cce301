import { Module } from '@nestjs/common';
import { TypeOrmModule } from '@nestjs/typeorm';
import { kindController } from '../changes/kinds/kind-api.js';
import { ClusterModule } from '../fleet/cluster/cluster.module.js';
import { OutboxModule } from '../fleet/commands/outbox.module.js';
import { ClusterViewReader } from '../fleet/machine-documents/cluster-view.reader.js';
import { MachineStatesModule } from '../fleet/machine-documents/machine-states.module.js';
import { ObservationsModule } from '../fleet/observations/observations.module.js';
import { RedisModule } from '../platform/redis/redis.module.js';
import { SecretsModule } from '../platform/secrets/secrets.module.js';
import { AlarmsModule } from '../records/alarms/alarms.module.js';
import { OperationsModule } from '../records/operations/operations.module.js';
import { ArbiterModule } from '../redundancy/arbiter/arbiter.module.js';
import { RoleSources } from '../redundancy/sources/role-sources.js';
import { RoleSourcesModule } from '../redundancy/sources/role-sources.module.js';
import { SiteSnapshots } from '../sites/documents/site-snapshots.js';
import { siteObjectsController } from '../sites/objects/site-objects.js';
import { SiteObjectsModule } from '../sites/objects/site-objects.module.js';
import { SitesModule } from '../sites/sites.module.js';
import { DeliveryChecks } from './delivery/delivery-checks.js';
import { DkimRollovers } from './delivery/dkim-rollovers.js';
import { MailDomainDeliveryController } from './delivery/domain-delivery.controller.js';
import { HostKeyWatch } from './delivery/host-key-watch.js';
import { MovedDomainWatch } from './delivery/moved-domain-watch.js';
import { MailServiceDeliveryController } from './delivery/service-delivery.controller.js';
import { MailSections, readSiteMailDomains } from './documents/mail-sections.js';
import { MAIL_STEPS } from './documents/mail-steps.js';
import { LoginBlocksController } from './mailboxes/login-blocks.controller.js';
import { MailboxTools } from './mailboxes/mailbox-tools.js';
import { OwnMailboxController } from './mailboxes/own-mailbox.controller.js';
import { OwnMailboxes } from './mailboxes/own-mailbox.js';
import { StoredMailController } from './mailboxes/stored-mail.controller.js';
import { MailServiceEntity } from './model/mail-service.entity.js';
import { readSitesWithMailboxes } from './model/mailbox-generations.js';
import { MailDomains } from './objects/mail-domains.service.js';
import { MailForwarders } from './objects/mail-forwarders.service.js';
import { mailboxApi, mailDomainApi, mailForwarderApi } from './objects/mail-objects.dto.js';
import { MailStatuses } from './objects/mail-statuses.js';
import { MailTestsController } from './objects/mail-tests.controller.js';
import { Mailboxes } from './objects/mailboxes.service.js';
import { MailPlacements } from './placement/mail-placements.js';
import { MailPlacementWatch } from './placement/placement-watch.js';
import { mailServiceApi } from './service/mail-service.dto.js';
import { MailServices } from './service/mail-services.service.js';
import { MailToolsController } from './service/mail-tools.controller.js';
import { MailTools } from './service/mail-tools.js';
import { MailConditions } from './status/mail-conditions.js';
import { MailServiceWatch } from './status/mail-service-watch.js';

/** The mail service, and the mail domains, mailboxes and forwarders that sites own. */
@Module({
  imports: [
    SiteObjectsModule,
    SitesModule,
    ClusterModule,
    MachineStatesModule,
    ObservationsModule,
    OutboxModule,
    OperationsModule,
    AlarmsModule,
    ArbiterModule,
    RoleSourcesModule,
    SecretsModule,
    TypeOrmModule.forFeature([MailServiceEntity]),
    RedisModule,
  ],
  controllers: [
    kindController(mailServiceApi, MailServices),
    siteObjectsController(mailDomainApi, MailDomains),
    siteObjectsController(mailboxApi, Mailboxes),
    siteObjectsController(mailForwarderApi, MailForwarders),
    MailToolsController,
    LoginBlocksController,
    StoredMailController,
    OwnMailboxController,
    MailServiceDeliveryController,
    MailDomainDeliveryController,
    MailTestsController,
  ],
  providers: [
    MailServices,
    MailDomains,
    Mailboxes,
    MailboxTools,
    OwnMailboxes,
    MailForwarders,
    MailTools,
    DeliveryChecks,
    DkimRollovers,
    HostKeyWatch,
    MovedDomainWatch,
    MailSections,
    MailPlacements,
    MailPlacementWatch,
    MailConditions,
    MailStatuses,
    MailServiceWatch,
  ],
  exports: [MailConditions, MailDomains, Mailboxes, MailboxTools, MailForwarders, MailServices, MailTools],
})
export class SiteMailModule {
  constructor(
    view: ClusterViewReader,
    snapshots: SiteSnapshots,
    roles: RoleSources,
    sections: MailSections,
    placements: MailPlacements,
  ) {
    view.contributeSections((tx, context, isPublished) => sections.read(tx, context, isPublished));
    view.contributeSteps(MAIL_STEPS);
    snapshots.contribute({ table: 'site_object', read: readSiteMailDomains });
    snapshots.contribute({ table: 'site_object', read: readSitesWithMailboxes });
    roles.register((tx, context) => placements.readRoles(tx, context));
  }
}
