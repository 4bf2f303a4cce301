import { Module } from '@nestjs/common';
import { SecretsModule } from '../../platform/secrets/secrets.module.js';
import { siteObjectsController } from '../objects/site-objects.js';
import { SiteObjectsModule } from '../objects/site-objects.module.js';
import { ProtectedDirectories, protectedDirectoryApi } from './protected-directories.service.js';
import { redirectApi, Redirects } from './redirects.service.js';

/** The redirects and password-protected directories of sites. */
@Module({
  imports: [SiteObjectsModule, SecretsModule],
  controllers: [
    siteObjectsController(redirectApi, Redirects),
    siteObjectsController(protectedDirectoryApi, ProtectedDirectories),
  ],
  providers: [Redirects, ProtectedDirectories],
})
export class RequestsModule {}
