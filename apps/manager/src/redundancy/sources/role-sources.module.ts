import { Module } from '@nestjs/common';
import { RoleSources } from './role-sources.js';

@Module({ providers: [RoleSources], exports: [RoleSources] })
export class RoleSourcesModule {}
