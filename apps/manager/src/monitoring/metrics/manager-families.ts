import { Injectable } from '@nestjs/common';
import { Clock } from '../../platform/config/clock.js';
import { rowsOf } from '../../platform/database/rows-of.js';
import { Transactor } from '../../platform/database/transactor.js';
import { MachineRepository } from '../../fleet/machines/machine.repository.js';
import { RedisRuns } from '../../platform/redis/redis-runs.js';
import { TrafficNow } from '../../fleet/statistics/traffic-now.js';
import type { Family, Sample } from './exposition.js';
import { gaugeFamily } from './gauge.js';

interface Row {
  readonly name: string;
  readonly label: string;
  readonly value: string;
}

/** Reads all database-backed metrics of the manager in one query. */
const QUESTION = `
  SELECT 'commands' AS name, state AS label, count(*) AS value FROM command WHERE state IN ('pending', 'sent') GROUP BY state
  UNION ALL SELECT 'relay_lag_seconds', '', coalesce(extract(epoch FROM $1 - min(created_at)), 0) FROM command
    WHERE state = 'pending' AND NOT is_queued
  UNION ALL SELECT 'operations_running', '', count(*) FROM operation WHERE state = 'running'
  UNION ALL SELECT 'alarms_open', severity, count(*) FROM alarm WHERE cleared_at IS NULL GROUP BY severity
  UNION ALL SELECT 'webhook_deliveries_waiting', '', count(*) FROM webhook_delivery WHERE state = 'pending'`;

/** Metrics for the manager's own backlog: how much work is pending, and for how long. */
@Injectable()
export class ManagerFamilies {
  constructor(
    private readonly transactor: Transactor,
    private readonly machines: MachineRepository,
    private readonly runs: RedisRuns,
    private readonly traffic: TrafficNow,
    private readonly clock: Clock,
  ) {}

  async read(): Promise<Family[]> {
    const rows = await rowsOf<Row>(this.transactor.reader, QUESTION, [this.clock.now()]);
    const of = (name: string, label: string | null, known: readonly string[] = []): Sample[] => {
      const found = rows.filter((row) => row.name === name);
      if (label === null) return found.map(({ value }) => ({ labels: {}, value: Math.max(0, Number(value)) }));
      return known.map((word) => ({
        labels: { [label]: word },
        value: Number(found.find((row) => row.label === word)?.value ?? 0),
      }));
    };
    const directors = (await this.machines.list()).flatMap(({ id, name }) => {
      const feed = this.traffic.feed(id);
      return feed === null ? [] : [{ labels: { director: name }, feed }];
    });
    const counter = (name: string, help: string, samples: Sample[]): Family => ({
      name: `directorate_${name}`,
      help,
      type: 'counter',
      samples,
    });
    return [
      gaugeFamily('queue_connected', 'Whether Redis is responding.', [
        { labels: {}, value: this.runs.isReady ? 1 : 0 },
      ]),
      gaugeFamily(
        'commands',
        'Commands that nodes have not answered yet.',
        of('commands', 'state', ['pending', 'sent']),
      ),
      gaugeFamily(
        'relay_lag_seconds',
        'Age of the oldest command that has not been queued yet.',
        of('relay_lag_seconds', null),
      ),
      gaugeFamily('operations_running', 'Operations that are still running.', of('operations_running', null)),
      gaugeFamily(
        'alarms_open',
        'Alarms that are currently raised.',
        of('alarms_open', 'severity', ['warning', 'error']),
      ),
      gaugeFamily(
        'webhook_deliveries_waiting',
        'Webhook deliveries that are still pending.',
        of('webhook_deliveries_waiting', null),
      ),
      counter(
        'statistics_delayed_rows_total',
        'Counter updates that were delayed to a later reading because too many counters changed at once.',
        directors.map(({ labels, feed }) => ({ labels, value: feed.leftOutRows })),
      ),
      counter(
        'statistics_lost_seconds_total',
        'Seconds of statistics that a director dropped because it could not deliver them in time.',
        directors.map(({ labels, feed }) => ({ labels, value: feed.leftOutSeconds })),
      ),
    ];
  }
}
