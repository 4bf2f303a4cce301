import { Module } from '@nestjs/common';
import { APP_GUARD } from '@nestjs/core';
import { TypeOrmModule } from '@nestjs/typeorm';
import { AuditModule } from '../../records/audit/audit.module.js';
import { DatabaseModule } from '../../platform/database/database.module.js';
import { AccessGrantEntity } from './access-grant.entity.js';
import { AccessWatch } from './access-watch.js';
import { ApiTokenEntity } from './api-token.entity.js';
import { Authenticator } from './authenticator.js';
import { CredentialRepository } from './credential.repository.js';
import { ScopeGuard } from './scope.guard.js';
import { SessionEntity } from './session.entity.js';
import { UserEntity } from './user.entity.js';

@Module({
  imports: [
    DatabaseModule,
    AuditModule,
    TypeOrmModule.forFeature([UserEntity, SessionEntity, ApiTokenEntity, AccessGrantEntity]),
  ],
  providers: [AccessWatch, Authenticator, CredentialRepository, { provide: APP_GUARD, useClass: ScopeGuard }],
  exports: [AccessWatch, Authenticator],
})
export class AuthModule {}
