import { Body, Controller, Get, HttpCode, Post, Query } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import type { Actor } from '../../platform/actor/actor.js';
import { CurrentActor, RequireScope } from '../../platform/actor/auth.decorators.js';
import { ChangeQuery } from '../../platform/http/bodies/change.dto.js';
import { IdParam } from '../../platform/http/bodies/id-param.js';
import { Creates, Refuses, Shows } from '../../platform/http/openapi.js';
import { NetworkTest } from '../joining/network-test.js';
import { ChangeNodeNetwork, NetworkResultView, NodeNetworkView } from './node-network.dto.js';
import { NodeNetwork } from './node-network.service.js';

@ApiTags('nodes')
@RequireScope('nodes:read')
@Controller('api/v1/nodes/:id/network')
export class NodeNetworkController {
  constructor(
    private readonly network: NodeNetwork,
    private readonly networkTest: NetworkTest,
  ) {}

  /** Shows a node's own addresses, its network settings and its pending change, as the node last reported them. */
  @Get()
  @Shows(NodeNetworkView)
  @Refuses('not-found')
  get(@IdParam() id: string): Promise<NodeNetworkView> {
    return this.network.view(id);
  }

  /** Sends test packets between a node and the directors, and stores which kind of network connects them. */
  @Post('test')
  @RequireScope('nodes:write')
  @HttpCode(200)
  @Shows(NodeNetworkView)
  @Creates('not-found')
  async test(@IdParam() id: string): Promise<NodeNetworkView> {
    await this.networkTest.testMember(id);
    return this.network.view(id);
  }

  /** Changes a node's addresses or bonds. The node rolls the change back unless it is confirmed in time. */
  @Post('changes')
  @RequireScope('nodes:write')
  @HttpCode(200)
  @Shows(NetworkResultView)
  @Creates('not-found', 'address-in-use')
  change(
    @CurrentActor() actor: Actor,
    @IdParam() id: string,
    @Body() input: ChangeNodeNetwork,
    @Query() { dryRun }: ChangeQuery,
  ): Promise<NetworkResultView> {
    return this.network.change(actor, id, input, dryRun);
  }

  /** Keeps a node's pending network change, also across reboots. */
  @Post('confirm')
  @RequireScope('nodes:write')
  @HttpCode(200)
  @Shows(NetworkResultView)
  @Creates('not-found')
  confirm(@CurrentActor() actor: Actor, @IdParam() id: string): Promise<NetworkResultView> {
    return this.network.confirm(actor, id);
  }

  /** Rolls a node's pending network change back now. */
  @Post('undo')
  @RequireScope('nodes:write')
  @HttpCode(200)
  @Shows(NetworkResultView)
  @Creates('not-found')
  undo(@CurrentActor() actor: Actor, @IdParam() id: string): Promise<NetworkResultView> {
    return this.network.undo(actor, id);
  }
}
