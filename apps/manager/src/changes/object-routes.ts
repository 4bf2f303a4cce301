import {
  applyDecorators,
  Body,
  Delete,
  Get,
  HttpCode,
  Inject,
  Patch,
  Post,
  Query,
  Res,
  type Type,
} from '@nestjs/common';
import { ApiOperation } from '@nestjs/swagger';
import type { FastifyReply } from 'fastify';
import type { ErrorCode } from '#libs/errors';
import type { Actor } from '../platform/actor/actor.js';
import { CurrentActor, RequireScope } from '../platform/actor/auth.decorators.js';
import type { Scope } from '../platform/actor/scopes.js';
import { ControlledChangeQuery } from '../platform/http/bodies/change.dto.js';
import { IdParam } from '../platform/http/bodies/id-param.js';
import { etagOf, IfMatch, type Precondition } from '../platform/http/headers/etag.js';
import { PreferWait } from '../platform/http/headers/prefer.js';
import { ListQuery } from '../platform/http/lists/list.dto.js';
import type { Page } from '../platform/http/lists/paginate.js';
import { Changes, Creates, Lists, Refuses, Shows } from '../platform/http/openapi.js';
import { type Hint, ChangeAnswers, type OperationAnswer } from './change-answers.js';
import { ChangesService } from './changes.service.js';
import type { ObjectChanges } from './kinds/configuration-kind.js';
import { Operates } from './operates.js';

export type RouteSummaries = Readonly<Record<'list' | 'get' | 'create' | 'patch' | 'remove', string>>;

interface Description<New, Patched, View, Item> {
  readonly types: {
    create: Type<New>;
    patch: Type<Patched>;
    view: Type<View>;
    item: Type<Item>;
    query?: Type<ListQuery>;
  };
  readonly scopes: { read: Scope; write: Scope };
  /** Error codes that the routes can return in addition to the common ones. */
  readonly refusals: Partial<Record<'create' | 'patch' | 'remove', readonly ErrorCode[]>>;
  /** Further decorators for the route that shows one object. */
  readonly onGet?: readonly MethodDecorator[];
  readonly summaries: RouteSummaries;
}

export interface Objects<Row, New, Patched> extends ObjectChanges<New, Patched, Row> {
  list(query: ListQuery, actor: Actor): Promise<Page<Row>>;
  get(id: string): Promise<Row>;
}

export interface Views<Row, View, Item> {
  view(row: Row): View | Promise<View>;
  views(rows: readonly Row[]): Item[] | Promise<Item[]>;
  /** Returns advice for the user who created or changed the object, or null. */
  hint?(row: Row): Hint;
  /** Removes from a view what this user may not read. Responses to changes are not restricted. */
  restrict?<Shown extends View | Item>(actor: Actor, shown: Shown): Shown;
}

/**
 * Sets the type of a parameter. Validation and the OpenAPI document would otherwise use the type that the compiler
 * emits, which is `Object` for a generic parameter.
 */
const TypedAs =
  (type: Type): ParameterDecorator =>
  (target, method = '', index) => {
    (Reflect.getOwnMetadata('design:paramtypes', target, method) as Type[])[index] = type;
  };

/** Builds a base controller with list, get, create, patch and delete routes for objects that nodes have to apply. */
export function objectRoutes<New, Patched, View, Item>({
  types,
  scopes,
  refusals: { create = [], patch = [], remove = [] },
  onGet = [],
  summaries,
}: Description<New, Patched, View, Item>): new <Row extends { revision: number }>(
  objects: Objects<Row, New, Patched>,
  shown: Views<Row, View, Item>,
) => object {
  @RequireScope(scopes.read)
  class ObjectRoutes<Row extends { revision: number }> {
    @Inject(ChangesService) private readonly changes!: ChangesService;
    @Inject(ChangeAnswers) private readonly answers!: ChangeAnswers;

    constructor(
      private readonly objects: Objects<Row, New, Patched>,
      private readonly shown: Views<Row, View, Item>,
    ) {}

    private readonly view = (row: Row): Promise<View> => Promise.resolve(this.shown.view(row));
    private readonly hint = (row: Row): Hint => this.shown.hint?.(row) ?? null;

    @ApiOperation({ summary: summaries.list })
    @Get()
    @Lists(types.item)
    @Refuses('invalid-input')
    async list(
      @CurrentActor() actor: Actor,
      @TypedAs(types.query ?? ListQuery) @Query() query: ListQuery,
    ): Promise<Page<Item>> {
      const { items, page } = await this.objects.list(query, actor);
      const views = await this.shown.views(items);
      return { items: views.map((item) => this.shown.restrict?.(actor, item) ?? item), page };
    }

    @ApiOperation({ summary: summaries.get })
    @Get(':id')
    @applyDecorators(...onGet)
    @Shows(types.view)
    @Refuses('not-found')
    async get(
      @CurrentActor() actor: Actor,
      @IdParam() id: string,
      @Res({ passthrough: true }) reply: FastifyReply,
    ): Promise<View> {
      const row = await this.objects.get(id);
      void reply.header('etag', etagOf(row.revision));
      const view = await this.view(row);
      return this.shown.restrict?.(actor, view) ?? view;
    }

    @ApiOperation({ summary: summaries.create })
    @Post()
    @RequireScope(scopes.write)
    @HttpCode(202)
    @Creates(...create)
    @Operates(types.view, 'creation')
    async create(
      @CurrentActor() actor: Actor,
      @TypedAs(types.create) @Body() input: New,
      @Query() query: ControlledChangeQuery,
      @PreferWait() waitSeconds: number,
      @Res({ passthrough: true }) reply: FastifyReply,
    ): Promise<OperationAnswer<View>> {
      const result = await this.changes.apply(this.objects.creation(actor, input, query));
      return this.answers.respond(reply, result, { waitSeconds, isCreation: true, view: this.view, hint: this.hint });
    }

    @ApiOperation({ summary: summaries.patch })
    @Patch(':id')
    @RequireScope(scopes.write)
    @HttpCode(202)
    @Changes(...patch)
    @Operates(types.view)
    async patch(
      @CurrentActor() actor: Actor,
      @IdParam() id: string,
      @IfMatch() precondition: Precondition,
      @TypedAs(types.patch) @Body() input: Patched,
      @Query() query: ControlledChangeQuery,
      @PreferWait() waitSeconds: number,
      @Res({ passthrough: true }) reply: FastifyReply,
    ): Promise<OperationAnswer<View>> {
      const result = await this.changes.apply(this.objects.modification(actor, id, input, precondition, query));
      return this.answers.respond(reply, result, { waitSeconds, view: this.view, hint: this.hint });
    }

    @ApiOperation({ summary: summaries.remove })
    @Delete(':id')
    @RequireScope(scopes.write)
    @HttpCode(202)
    @Changes(...remove)
    @Operates(types.view)
    async remove(
      @CurrentActor() actor: Actor,
      @IdParam() id: string,
      @IfMatch() precondition: Precondition,
      @Query() query: ControlledChangeQuery,
      @PreferWait() waitSeconds: number,
      @Res({ passthrough: true }) reply: FastifyReply,
    ): Promise<OperationAnswer<View>> {
      const result = await this.changes.apply(this.objects.removal(actor, id, precondition, query));
      return this.answers.respond(reply, result, {
        waitSeconds,
        view: () => Promise.resolve<View | null>(null),
      });
    }
  }
  return ObjectRoutes;
}
