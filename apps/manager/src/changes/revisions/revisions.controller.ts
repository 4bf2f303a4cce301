import { Controller, Get, HttpCode, Post, Query, Res } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import type { FastifyReply } from 'fastify';
import type { Actor } from '../../platform/actor/actor.js';
import { CurrentActor, RequireScope } from '../../platform/actor/auth.decorators.js';
import { ChangeAnswers, type OperationAnswer } from '../change-answers.js';
import { type ChangeResult, ChangesService } from '../changes.service.js';
import { Transactor } from '../../platform/database/transactor.js';
import { ControlledChangeQuery } from '../../platform/http/bodies/change.dto.js';
import { Timeline } from '../../platform/http/lists/timeline.js';
import { NumberParam } from '../../platform/http/bodies/id-param.js';
import { Creates, Lists, Refuses, Shows } from '../../platform/http/openapi.js';
import { Operates } from '../operates.js';
import type { Page } from '../../platform/http/lists/paginate.js';
import { PreferWait } from '../../platform/http/headers/prefer.js';
import { ConfigurationHistory } from '../model/configuration-history.js';
import { type Restored, Restorations } from './restorations.js';
import {
  CompareQuery,
  ComparisonView,
  ConfigurationView,
  RestoredView,
  RevisionsQuery,
  RevisionView,
} from './revision.dto.js';
import { RevisionRepository } from '../model/revision.repository.js';
import { toComparedView, toConfigurationView, toRevisionView } from './revision.view.js';

const LIST = new Timeline('configuration_revision', 'number:desc', /^\d{1,9}$/);

@ApiTags('revisions')
@RequireScope('services:read')
@Controller('api/v1/revisions')
export class RevisionsController {
  constructor(
    private readonly revisions: RevisionRepository,
    private readonly history: ConfigurationHistory,
    private readonly restorations: Restorations,
    private readonly changes: ChangesService,
    private readonly answers: ChangeAnswers,
    private readonly transactor: Transactor,
  ) {}

  /** Lists the configuration revisions, newest first. An action that ran in stages is listed once. */
  @Get()
  @Lists(RevisionView)
  @Refuses('invalid-input')
  async list(@Query() query: RevisionsQuery): Promise<Page<RevisionView>> {
    const found = await this.revisions.list(LIST.start(query), query.limit + 1, query.state ?? null);
    const { items, page } = LIST.page(found, query.limit, ({ number }) => String(number));
    return { items: items.map(toRevisionView), page };
  }

  /** Shows a revision with the whole configuration at that time. */
  @Get(':number')
  @Shows(ConfigurationView)
  @Refuses('not-found')
  async get(@CurrentActor() actor: Actor, @NumberParam() number: number): Promise<ConfigurationView> {
    const revision = await this.revisions.get(number);
    const objects = await this.history.at(this.transactor.reader, number);
    return toConfigurationView(revision, objects, actor);
  }

  /** Compares this revision with another one, field by field. */
  @Get(':number/compare')
  @Shows(ComparisonView)
  @Refuses('invalid-input', 'not-found')
  async compare(
    @CurrentActor() actor: Actor,
    @NumberParam() number: number,
    @Query() query: CompareQuery,
  ): Promise<ComparisonView> {
    await this.revisions.get(number);
    const other = (await this.revisions.get(query.with)).number;
    const pairs = await this.history.between(this.transactor.reader, number, other);
    return { from: number, to: other, objects: pairs.map((pair) => toComparedView(pair, actor)) };
  }

  /** Restores the whole configuration of a revision. Objects keep their ids. */
  @Post(':number/restore')
  @RequireScope('services:write')
  @HttpCode(202)
  @Creates('not-found', 'blast-radius', 'revision-unconfirmed')
  @Operates(RestoredView)
  async restore(
    @CurrentActor() actor: Actor,
    @NumberParam() number: number,
    @Query() query: ControlledChangeQuery,
    @PreferWait() waitSeconds: number,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<OperationAnswer<RestoredView>> {
    const result = await this.changes.apply(this.restorations.restoration(actor, number, query));
    return this.respond(reply, result, waitSeconds);
  }

  /** Undoes one revision, with all stages of its action. Fails if the same objects have changed since. */
  @Post(':number/undo')
  @RequireScope('services:write')
  @HttpCode(202)
  @Creates('not-found', 'blast-radius', 'revision-unconfirmed')
  @Operates(RestoredView)
  async undo(
    @CurrentActor() actor: Actor,
    @NumberParam() number: number,
    @Query() query: ControlledChangeQuery,
    @PreferWait() waitSeconds: number,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<OperationAnswer<RestoredView>> {
    const result = await this.changes.apply(this.restorations.undoing(actor, number, query));
    return this.respond(reply, result, waitSeconds);
  }

  private respond(
    reply: FastifyReply,
    result: ChangeResult<Restored>,
    waitSeconds: number,
  ): Promise<OperationAnswer<RestoredView>> {
    const view = ({ revision, objects, leftOut, effects }: Restored): Promise<RestoredView> =>
      Promise.resolve({ revision, objects: [...objects], leftOut: [...leftOut], effects: [...effects] });
    return this.answers.respond(reply, result, { waitSeconds, view, hint: ({ notes }) => notes.join(' ') || null });
  }
}
