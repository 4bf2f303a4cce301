import { Body, Controller, Get, HttpCode, Post, Put, Query, Res } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import type { FastifyReply } from 'fastify';
import { FILE_LIMITS, STAGED_PREFIX } from '#libs/contracts';
import type { Actor } from '../../platform/actor/actor.js';
import { ByRoleOnly, CurrentActor, RequireScope } from '../../platform/actor/auth.decorators.js';
import { IdParam } from '../../platform/http/bodies/id-param.js';
import { Refuses, Shows } from '../../platform/http/openapi.js';
import { ChangesFiles, Downloads, FILE_REFUSALS, FileTransfers, Uploads } from './file-transfers.js';
import { DirectoryView, FilePath, FileSelection, UploadQuery } from './file.dto.js';
import { Files } from './files.service.js';

@ApiTags('sites')
@RequireScope('sites:write')
// The import directory has the archives and dumps of all sites.
@ByRoleOnly()
@Controller('api/v1/nodes/:id/import-files')
export class ImportFilesController {
  constructor(
    private readonly files: Files,
    private readonly transfers: FileTransfers,
  ) {}

  /** Lists up to 1,000 entries of a node's import directory. */
  @Get()
  @Shows(DirectoryView)
  @Refuses(...FILE_REFUSALS)
  async list(@CurrentActor() actor: Actor, @IdParam() id: string): Promise<DirectoryView> {
    const order = { action: 'list', path: '', search: '', offset: 0, limit: FILE_LIMITS.entries } as const;
    const all = await this.files.list(await this.files.accessImports(actor, id), order);
    const entries = all.entries.filter(({ name }) => !name.startsWith('.') && !name.startsWith(STAGED_PREFIX));
    return { total: all.total - all.entries.length + entries.length, entries };
  }

  /** Downloads a file, such as a dump, from a node's import directory. */
  @Get('content')
  @Downloads()
  async download(
    @CurrentActor() actor: Actor,
    @IdParam() id: string,
    @Query() { path }: FilePath,
    @Res() reply: FastifyReply,
  ): Promise<void> {
    await this.transfers.download(await this.files.accessImports(actor, id), path, reply);
  }

  /** Uploads an archive or a dump into a node's import directory. It may use half of the free space there. */
  @Put('content')
  @HttpCode(204)
  @Uploads()
  async upload(
    @CurrentActor() actor: Actor,
    @IdParam() id: string,
    @Query() query: UploadQuery,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<void> {
    await this.transfers.upload(await this.files.accessImports(actor, id), query, reply);
  }

  /** Deletes entries of a node's import directory. */
  @Post('remove')
  @HttpCode(204)
  @ChangesFiles()
  async remove(@CurrentActor() actor: Actor, @IdParam() id: string, @Body() { paths }: FileSelection): Promise<void> {
    await this.files.change(await this.files.accessImports(actor, id), { action: 'remove', paths });
  }
}
