import { Controller, HttpCode, Post, Query, Req } from '@nestjs/common';
import { ApiBody, ApiConsumes, ApiOkResponse, ApiTags } from '@nestjs/swagger';
import type { FastifyRequest } from 'fastify';
import type { Actor } from '../../platform/actor/actor.js';
import { CurrentActor, RequireScope } from '../../platform/actor/auth.decorators.js';
import { BYTES, readUploadLength } from '../../platform/http/bodies/streamed-bodies.js';
import { Creates } from '../../platform/http/openapi.js';
import { PackageUploads } from './package-uploads.js';
import { PackageUploadQuery, toPackageView, UpgradePackageView } from './upgrade-package.dto.js';

/** A package runs as root on every node, so this has a scope of its own, which only admins have. */
@ApiTags('maintenance')
@RequireScope('packages:write')
@Controller('api/v1/upgrade-packages')
export class UpgradePackagesController {
  constructor(private readonly uploads: PackageUploads) {}

  /**
   * Uploads a Debian package of Directorate, of at most 256 MiB. No node changes until a rolling upgrade names the
   * package's id in `packageIds`.
   */
  @Post()
  @HttpCode(200)
  @ApiConsumes(BYTES)
  @ApiBody({ schema: { type: 'string', format: 'binary' } })
  @ApiOkResponse({ type: UpgradePackageView, description: 'The package is intact, and stored.' })
  @Creates()
  async upload(
    @CurrentActor() actor: Actor,
    @Query() { name = 'The upload' }: PackageUploadQuery,
    @Req() request: FastifyRequest,
  ): Promise<UpgradePackageView> {
    const upload = { fileName: name, bytes: readUploadLength(request), contents: request.raw };
    return toPackageView(await this.uploads.accept(actor, upload));
  }
}
