import { Controller, Get, Headers, Param, Res, StreamableFile } from '@nestjs/common';
import { ApiHeader, ApiProduces, ApiResponse, ApiTags } from '@nestjs/swagger';
import type { FastifyReply } from 'fastify';
import { Public } from '../../platform/actor/auth.decorators.js';
import { Refuses } from '../../platform/http/openapi.js';
import { JoinRequestsService } from '../requests/join-requests.service.js';
import { InstallSources } from './install-sources.js';
import { installScript } from './install-script.js';
import { NodePackages } from './node-packages.js';

const TOKEN = 'x-join-token';

/** Lets a host without Directorate install the agent from the manager, authorized by the token of a join command. */
@ApiTags('nodes')
@ApiHeader({
  name: TOKEN,
  required: true,
  description: 'The token of a join command. This request does not use it up.',
})
@Public()
@Controller('api/v1')
export class NodeInstallerController {
  constructor(
    private readonly requests: JoinRequestsService,
    private readonly sources: InstallSources,
    private readonly packages: NodePackages,
  ) {}

  /** Returns the shell script that installs the agent on a host and sends a join request. */
  @Get('node-installer')
  @ApiProduces('text/x-shellscript')
  @ApiResponse({ status: 200, description: 'The script.', schema: { type: 'string' } })
  @Refuses('unauthenticated')
  async script(@Headers(TOKEN) token = '', @Res({ passthrough: true }) reply: FastifyReply): Promise<string> {
    await this.requests.assertUsable(token);
    void reply.header('content-type', 'text/x-shellscript; charset=utf-8').header('cache-control', 'no-store');
    return installScript(await this.sources.forToken(token));
  }

  /** Returns a Debian package for a node, such as directorate-agent_amd64.deb. */
  @Get('node-packages/:file')
  @ApiProduces('application/vnd.debian.binary-package')
  @ApiResponse({ status: 200, description: 'The package.', schema: { type: 'string', format: 'binary' } })
  @Refuses('unauthenticated', 'not-found')
  async package(@Param('file') file: string, @Headers(TOKEN) token = ''): Promise<StreamableFile> {
    await this.requests.assertUsable(token);
    const { stream, bytes } = await this.packages.open(file);
    return new StreamableFile(stream, { type: 'application/vnd.debian.binary-package', length: bytes });
  }
}
