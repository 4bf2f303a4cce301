import { Module } from '@nestjs/common';
import { TypeOrmModule } from '@nestjs/typeorm';
import { KindsModule } from '../../changes/kinds/kinds.module.js';
import { DatabaseModule } from '../../platform/database/database.module.js';
import { OwningSiteOfRequest } from './owning-site.js';
import { SiteObjectEntity } from '../model/site-object.entity.js';

/** What a module needs to offer a kind that sites own. */
@Module({
  imports: [DatabaseModule, KindsModule, TypeOrmModule.forFeature([SiteObjectEntity])],
  providers: [OwningSiteOfRequest],
  exports: [DatabaseModule, KindsModule],
})
export class SiteObjectsModule {}
