import { Controller, Get, HttpCode, Post, Query, Res } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import type { FastifyReply } from 'fastify';
import { DomainError } from '#libs/errors';
import { recordedActor, type Actor } from '../../platform/actor/actor.js';
import { CurrentActor, RequireScope } from '../../platform/actor/auth.decorators.js';
import { ChangesService } from '../../changes/changes.service.js';
import { Timeline } from '../../platform/http/lists/timeline.js';
import { etagOf } from '../../platform/http/headers/etag.js';
import { IdParam } from '../../platform/http/bodies/id-param.js';
import { Creates, Lists, Refuses, Shows } from '../../platform/http/openapi.js';
import type { Page } from '../../platform/http/lists/paginate.js';
import { RUNBOOKS } from '../../records/alarms/runbooks.js';
import { isOutage, type Alarm } from '../../records/alarms/alarm.js';
import { AlarmsQuery, AlarmView } from '../../records/alarms/alarm.dto.js';
import { AlarmRepository } from '../../records/alarms/alarm.repository.js';
import { AffectedSites } from './affected-sites.js';

const LIST = new Timeline('alarm', 'id:desc');

@ApiTags('alarms')
@RequireScope('alarms:read')
@Controller('api/v1/alarms')
export class AlarmsController {
  constructor(
    private readonly alarms: AlarmRepository,
    private readonly changes: ChangesService,
    private readonly affected: AffectedSites,
  ) {}

  /** Lists alarms, newest first. */
  @Get()
  @Lists(AlarmView)
  @Refuses('invalid-input')
  async list(@Query() query: AlarmsQuery): Promise<Page<AlarmView>> {
    const found = await this.alarms.list(LIST.start(query), query.limit + 1, query.state);
    const { items, page } = LIST.page(found, query.limit, ({ id }) => id);
    return { items: items.map(await this.prepareViews(items)), page };
  }

  /** Shows an alarm. */
  @Get(':id')
  @Shows(AlarmView)
  @Refuses('not-found')
  async get(@IdParam() id: string, @Res({ passthrough: true }) reply: FastifyReply): Promise<AlarmView> {
    const alarm = existing(await this.alarms.find(id), id);
    void reply.header('etag', etagOf(alarm.revision));
    return (await this.prepareViews([alarm]))(alarm);
  }

  /**
   * Acknowledges an alarm to show that someone is handling it. The alarm stays raised until its cause is gone. Only the
   * first acknowledgement is recorded.
   */
  @Post(':id/acknowledge')
  @RequireScope('alarms:write')
  @HttpCode(200)
  @Creates('not-found')
  @Shows(AlarmView)
  async acknowledge(@CurrentActor() actor: Actor, @IdParam() id: string): Promise<AlarmView> {
    const { object } = await this.changes.store({
      actor,
      dryRun: false,
      action: 'alarm.acknowledge',
      title: 'Acknowledge an alarm',
      work: async (tx) => {
        const alarm = existing(await this.alarms.acknowledge(tx, id, recordedActor(actor)), id);
        const { code, acknowledgedAt, subject } = alarm;
        return { subject, before: { code }, after: { code, acknowledgedAt }, object: alarm };
      },
    });
    return (await this.prepareViews([object]))(object);
  }

  private async prepareViews(alarms: readonly Alarm[]): Promise<(alarm: Alarm) => AlarmView> {
    const withSubjectId = (alarm: Alarm) => ({ ...alarm, subjectId: alarm.subject.id });
    const findSites = await this.affected.prepareRecent(alarms.map(withSubjectId));
    return (alarm) => toAlarmView(alarm, findSites(withSubjectId(alarm)));
  }
}

function existing(alarm: Alarm | null, id: string): Alarm {
  if (alarm === null) throw new DomainError('not-found', `There is no alarm ${id}.`);
  return alarm;
}

function toAlarmView(alarm: Alarm, affectedSites: AlarmView['affectedSites']): AlarmView {
  const { id, revision, code, severity, message, hint, occurrences, subject, acknowledgedBy } = alarm;
  const { raisedAt, updatedAt, lastAt, clearedAt, acknowledgedAt } = alarm;
  const { meaning, effect, steps } = RUNBOOKS[code];
  return {
    id,
    revision,
    code,
    severity,
    isOutage: isOutage(alarm),
    message,
    hint,
    affectedSites,
    runbook: { meaning, effect, steps: [...steps] },
    occurrences,
    updatedAt,
    lastAt,
    clearedAt,
    acknowledgedAt,
    createdAt: raisedAt,
    subject: { ...subject },
    acknowledgedBy: acknowledgedBy === null ? null : { ...acknowledgedBy },
  };
}
