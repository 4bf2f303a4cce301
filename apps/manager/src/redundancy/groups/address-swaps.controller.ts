import { Body, Controller, HttpCode, Patch, Post, Query, Res } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import type { FastifyReply } from 'fastify';
import { type AnswerTerms, ChangeAnswers, type OperationAnswer } from '../../changes/change-answers.js';
import { Operates } from '../../changes/operates.js';
import type { Actor } from '../../platform/actor/actor.js';
import { CurrentActor, RequireScope } from '../../platform/actor/auth.decorators.js';
import { IdParam } from '../../platform/http/bodies/id-param.js';
import { assertMatches, IfMatch, type Precondition } from '../../platform/http/headers/etag.js';
import { PreferWait } from '../../platform/http/headers/prefer.js';
import { Changes, Creates } from '../../platform/http/openapi.js';
import type { AddressSwap } from './address-swap.js';
import { AddressSwaps } from './address-swaps.service.js';
import { AddressSwapQuery, CreateRedundancyGroup, PatchRedundancyGroup, RedundancyGroupView } from './group.dto.js';
import type { RedundancyGroupEntity } from './group.entity.js';
import { RedundancyGroups } from './groups.service.js';

@ApiTags('redundancy')
@RequireScope('cluster:write')
@Controller('api/v1/redundancy-groups')
export class AddressSwapsController {
  constructor(
    private readonly groups: RedundancyGroups,
    private readonly swaps: AddressSwaps,
    private readonly answers: ChangeAnswers,
  ) {}

  /**
   * Adds a redundancy group in which one alias is the current address of its regular node.
   *
   * That node gets `newNodeAddress` instead. If it then cannot reach the manager, it returns to its old address, and no
   * group is added. The caller also needs the scope `nodes:write`.
   */
  @Post('with-address-swap')
  @HttpCode(202)
  @Creates('not-found', 'name-taken', 'address-in-use')
  @Operates(RedundancyGroupView, 'creation')
  async create(
    @CurrentActor() actor: Actor,
    @Body() input: CreateRedundancyGroup,
    @Query() { newNodeAddress, ...terms }: AddressSwapQuery,
    @PreferWait() waitSeconds: number,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<OperationAnswer<object>> {
    const swap = await this.swaps.find(input.spec.identities ?? [], newNodeAddress);
    const result = await this.swaps.apply(swap, this.groups.creation(actor, input, terms));
    return this.answers.respond(reply, result, { ...this.describe(swap), waitSeconds, isCreation: true });
  }

  /** Changes a redundancy group so that the current address of a regular node becomes an alias. */
  @Patch(':id/with-address-swap')
  @HttpCode(202)
  @Changes('name-taken', 'address-in-use')
  @Operates(RedundancyGroupView)
  async patch(
    @CurrentActor() actor: Actor,
    @IdParam() id: string,
    @IfMatch() precondition: Precondition,
    @Body() input: PatchRedundancyGroup,
    @Query() { newNodeAddress, ...terms }: AddressSwapQuery,
    @PreferWait() waitSeconds: number,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<OperationAnswer<object>> {
    assertMatches(precondition, (await this.groups.get(id)).revision);
    const swap = await this.swaps.find(input.spec?.identities ?? [], newNodeAddress);
    const result = await this.swaps.apply(swap, this.groups.modification(actor, id, input, precondition, terms));
    return this.answers.respond(reply, result, { ...this.describe(swap), waitSeconds });
  }

  private describe({ from, to }: AddressSwap): Pick<AnswerTerms<RedundancyGroupEntity, object>, 'view' | 'hint'> {
    return {
      view: (row) => this.groups.view(row),
      hint: () => `Replace ${from} with ${to} in the node's own network configuration before its next boot.`,
    };
  }
}
