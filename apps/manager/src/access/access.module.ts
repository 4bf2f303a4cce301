import { Module } from '@nestjs/common';
import { AuditModule } from '../records/audit/audit.module.js';
import { ChangesModule } from '../changes/changes.module.js';
import { DatabaseModule } from '../platform/database/database.module.js';
import { SecretsModule } from '../platform/secrets/secrets.module.js';
import { AuthModule } from './authentication/auth.module.js';
import { GrantsController } from './grants/grants.controller.js';
import { GrantsService } from './grants/grants.service.js';
import { SecondFactor } from './second-factor/second-factor.js';
import { SecondFactorController } from './second-factor/second-factor.controller.js';
import { ProviderSessionsController } from './sessions/provider-sessions.controller.js';
import { SessionsController } from './sessions/sessions.controller.js';
import { SessionsService } from './sessions/sessions.service.js';
import { DirectoryLogIn } from './sources/directory-log-in.js';
import { OutsideUsers } from './sources/outside-users.js';
import { ProviderLogIn } from './sources/provider-log-in.js';
import { SourceChecks } from './sources/source-checks.js';
import { SourceTrial } from './sources/source-trial.js';
import { UserSourcesController } from './sources/user-sources.controller.js';
import { UserSourcesRepository } from './sources/user-sources.repository.js';
import { UserSourcesService } from './sources/user-sources.service.js';
import { TokensController } from './tokens/tokens.controller.js';
import { TokensService } from './tokens/tokens.service.js';
import { UsersController } from './users/users.controller.js';
import { UsersService } from './users/users.service.js';

/** The API for sessions, users, tokens and external user sources (LDAP, OpenID Connect). */
@Module({
  imports: [DatabaseModule, AuthModule, ChangesModule, AuditModule, SecretsModule],
  controllers: [
    SessionsController,
    UsersController,
    SecondFactorController,
    GrantsController,
    TokensController,
    UserSourcesController,
    ProviderSessionsController,
  ],
  providers: [
    SessionsService,
    SecondFactor,
    GrantsService,
    UsersService,
    TokensService,
    UserSourcesRepository,
    UserSourcesService,
    SourceTrial,
    SourceChecks,
    DirectoryLogIn,
    ProviderLogIn,
    OutsideUsers,
  ],
})
export class AuthApiModule {}
