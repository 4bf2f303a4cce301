import { Injectable } from '@nestjs/common';
import { OBSERVATION_TTL_SECONDS } from '#libs/contracts';
import { BackgroundLoop } from '../../platform/common/background-loop.js';
import { Transactor } from '../../platform/database/transactor.js';
import type { NewAlarm } from '../../records/alarms/alarm.js';
import { AlarmsService } from '../../records/alarms/alarms.service.js';
import { type ReportingNode, Reports } from '../../fleet/node-reports/reports.js';
import { keepNodeAlarms } from '../../fleet/node-reports/node-alarms.js';

const INTERVAL_MS = 15_000;
const CODE = 'upload-server';

/** Keeps an alarm raised for each node that cannot run one of its servers for upload accounts. */
@Injectable()
export class UploadWatch extends BackgroundLoop {
  constructor(
    private readonly reports: Reports,
    private readonly alarms: AlarmsService,
    private readonly transactor: Transactor,
  ) {
    super(INTERVAL_MS, OBSERVATION_TTL_SECONDS * 1000);
  }

  async work(): Promise<void> {
    const { alarms, transactor } = this;
    await keepNodeAlarms({ alarms, transactor }, CODE, await this.reports.readAll(), toAlarm);
  }
}

function toAlarm({ id, name, report }: ReportingNode): NewAlarm | null {
  const failed = report?.uploadServers?.find(({ fault }) => fault !== null);
  if (failed === undefined) return null;
  return {
    code: CODE,
    severity: 'warning',
    subject: { type: 'node', id, name },
    message: `No ${failed.protocol.toUpperCase()} on ${name}: ${failed.fault ?? ''}`,
    hint: 'Fix this on the node. Its agent then starts the server automatically.',
  };
}
