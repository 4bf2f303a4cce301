import { Body, Controller, Inject, Post } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import { DomainError } from '#libs/errors';
import type { Actor } from '../../platform/actor/actor.js';
import { CurrentActor, RequireScope } from '../../platform/actor/auth.decorators.js';
import { Creates, Shows } from '../../platform/http/openapi.js';
import { MANAGER_CONFIG, type ManagerConfig } from '../../platform/config/manager-config.js';
import { ShownOnce } from '../../platform/idempotency/idempotency.interceptor.js';
import { installCommand } from './install-script.js';
import { InstallSources } from './install-sources.js';
import { NodePackages } from './node-packages.js';
import { JoinTokenView, NewJoinToken } from '../requests/join-request.dto.js';
import { JoinRequestsService } from '../requests/join-requests.service.js';

@ApiTags('nodes')
@RequireScope('nodes:write')
@Controller('api/v1/join-tokens')
export class JoinTokensController {
  constructor(
    @Inject(MANAGER_CONFIG) private readonly config: ManagerConfig,
    private readonly requests: JoinRequestsService,
    private readonly sources: InstallSources,
    private readonly packages: NodePackages,
  ) {}

  /** Creates a one-time token with which one host can request to join, and the command to run on that host. */
  @Post()
  @ShownOnce('token', 'command', 'installCommand')
  @Creates()
  @Shows(JoinTokenView, 201)
  async create(@CurrentActor() actor: Actor, @Body() { minutes }: NewJoinToken): Promise<JoinTokenView> {
    if (this.config.apiPort === 0) {
      throw new DomainError(
        'conflict',
        'Hosts cannot request to join, because the HTTPS port of this manager is disabled.',
        {
          hint: 'Set DIRECTORATE_API_PORT to a port other than 0 and restart the manager, or paste a join key instead.',
        },
      );
    }
    const { id, token, expiresAt } = await this.requests.invite(actor, minutes);
    const source = await this.sources.forToken(token);
    const { managers, fingerprint } = source;
    const command = `directorate-agent ask ${managers.join(',')} --fingerprint ${fingerprint} --token ${token}`;
    const install = (await this.packages.areThere()) ? installCommand(source) : null;
    return { id, expiresAt, token, managers: [...managers], fingerprint, command, installCommand: install };
  }
}
