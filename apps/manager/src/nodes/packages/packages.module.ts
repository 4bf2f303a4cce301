import { Module } from '@nestjs/common';
import { ReportsModule } from '../../fleet/node-reports/reports.module.js';
import { DatabaseModule } from '../../platform/database/database.module.js';
import { AuditModule } from '../../records/audit/audit.module.js';
import { PackageSpace } from './package-space.js';
import { PackageStore } from './package-store.js';
import { PackageUploads } from './package-uploads.js';
import { UpgradePackagesController } from './upgrade-packages.controller.js';

/** The packages of Directorate that admins upload for an upgrade. */
@Module({
  imports: [DatabaseModule, AuditModule, ReportsModule],
  controllers: [UpgradePackagesController],
  providers: [PackageSpace, PackageStore, PackageUploads],
  exports: [PackageStore],
})
export class PackagesModule {}
