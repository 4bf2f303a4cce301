import { Body, Controller, Get, HttpCode, Post, Put, Query, Res } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import type { FastifyReply } from 'fastify';
import type { Actor } from '../../platform/actor/actor.js';
import { CurrentActor, RequireScope } from '../../platform/actor/auth.decorators.js';
import { IdParam } from '../../platform/http/bodies/id-param.js';
import { Refuses, Shows } from '../../platform/http/openapi.js';
import { ChangesFiles, Downloads, FILE_REFUSALS, FileTransfers, Uploads } from './file-transfers.js';
import {
  DirectoryQuery,
  DirectoryView,
  FilePath,
  FileSelection,
  PackFiles,
  PlaceFiles,
  SetFileMode,
  UnpackArchive,
  UnpackWarningsView,
  UploadQuery,
} from './file.dto.js';
import { Files } from './files.service.js';

@ApiTags('sites')
// Reading needs this scope too, because a site's files contain its passwords.
@RequireScope('sites:write')
@Controller('api/v1/sites/:id/files')
export class SiteFilesController {
  constructor(
    private readonly files: Files,
    private readonly transfers: FileTransfers,
  ) {}

  /** Lists a directory of a site. */
  @Get()
  @Shows(DirectoryView)
  @Refuses(...FILE_REFUSALS)
  async list(
    @CurrentActor() actor: Actor,
    @IdParam() id: string,
    @Query() { path, search, offset, limit }: DirectoryQuery,
  ): Promise<DirectoryView> {
    return this.files.list(await this.files.accessSite(actor, id), { action: 'list', path, search, offset, limit });
  }

  /** Downloads a file of a site. A directory comes as a ZIP archive, or as `.tar.gz` if ZIP cannot hold its names. */
  @Get('content')
  @Downloads()
  async download(
    @CurrentActor() actor: Actor,
    @IdParam() id: string,
    @Query() { path }: FilePath,
    @Res() reply: FastifyReply,
  ): Promise<void> {
    await this.transfers.download(await this.files.accessSite(actor, id), path, reply);
  }

  /** Uploads a file, and creates its directory. An existing file is replaced in one step, and keeps its mode. */
  @Put('content')
  @HttpCode(204)
  @Uploads()
  async upload(
    @CurrentActor() actor: Actor,
    @IdParam() id: string,
    @Query() query: UploadQuery,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<void> {
    await this.transfers.upload(await this.files.accessSite(actor, id), query, reply);
  }

  /** Creates a directory, with its parents. */
  @Post('make-directory')
  @HttpCode(204)
  @ChangesFiles()
  async makeDirectory(@CurrentActor() actor: Actor, @IdParam() id: string, @Body() { path }: FilePath): Promise<void> {
    await this.files.change(await this.files.accessSite(actor, id), { action: 'make-directory', path });
  }

  /** Renames or moves files and directories. It replaces nothing. */
  @Post('move')
  @HttpCode(204)
  @ChangesFiles()
  async move(@CurrentActor() actor: Actor, @IdParam() id: string, @Body() { paths, to }: PlaceFiles): Promise<void> {
    await this.files.change(await this.files.accessSite(actor, id), { action: 'move', paths, to });
  }

  /** Copies files and directories. It replaces nothing. */
  @Post('copy')
  @HttpCode(204)
  @ChangesFiles()
  async copy(@CurrentActor() actor: Actor, @IdParam() id: string, @Body() { paths, to }: PlaceFiles): Promise<void> {
    await this.files.change(await this.files.accessSite(actor, id), { action: 'copy', paths, to });
  }

  /** Deletes files, and directories with their contents. */
  @Post('remove')
  @HttpCode(204)
  @ChangesFiles()
  async remove(@CurrentActor() actor: Actor, @IdParam() id: string, @Body() { paths }: FileSelection): Promise<void> {
    await this.files.change(await this.files.accessSite(actor, id), { action: 'remove', paths });
  }

  /** Sets the permissions of files and directories. */
  @Post('set-mode')
  @HttpCode(204)
  @ChangesFiles()
  async setMode(
    @CurrentActor() actor: Actor,
    @IdParam() id: string,
    @Body() { paths, mode, isRecursive = false }: SetFileMode,
  ): Promise<void> {
    await this.files.change(await this.files.accessSite(actor, id), { action: 'set-mode', paths, mode, isRecursive });
  }

  /** Packs files and directories into a new archive, which visitors cannot read. */
  @Post('pack')
  @HttpCode(204)
  @ChangesFiles()
  async pack(@CurrentActor() actor: Actor, @IdParam() id: string, @Body() { paths, to }: PackFiles): Promise<void> {
    await this.files.change(await this.files.accessSite(actor, id), { action: 'pack', paths, to });
  }

  /** Unpacks a ZIP, tar or 7z archive. Files are put in place only after the whole archive has been checked. */
  @Post('unpack')
  @HttpCode(204)
  @ChangesFiles('encoding-required')
  @Shows(UnpackWarningsView, 200, 'The action is complete, but the user should know something about the files.')
  async unpack(
    @CurrentActor() actor: Actor,
    @IdParam() id: string,
    @Body() { path, to, replacesFiles = false, encoding }: UnpackArchive,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<UnpackWarningsView | undefined> {
    const warnings = await this.files.unpack(await this.files.accessSite(actor, id), {
      action: 'unpack',
      path,
      to,
      replacesFiles,
      encoding,
    });
    if (warnings.length === 0) return undefined;
    void reply.status(200);
    return { warnings };
  }
}
