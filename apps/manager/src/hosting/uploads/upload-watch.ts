import { Injectable } from '@nestjs/common';
import { OBSERVATION_TTL_SECONDS } from '#libs/contracts';
import { BackgroundLoop } from '../../platform/common/background-loop.js';
import { Transactor } from '../../platform/database/transactor.js';
import type { NewAlarm } from '../../records/alarms/alarm.js';
import { AlarmsService } from '../../records/alarms/alarms.service.js';
import { type ReportingNode, Reports } from '../reports.js';
import { raiseOrUpdateAlarm } from '../watch/raise-or-update-alarm.js';

const INTERVAL_MS = 15_000;
const CODE = 'upload-server';

/** Keeps an alarm raised for each node that cannot run its SFTP or FTPS server. */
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
    const nodes = await this.reports.readAll();
    const raised = await this.alarms.raised(CODE);
    const parts = { alarms: this.alarms, transactor: this.transactor };
    // The alarm of a silent node stays as it is, because nothing says that its fault is gone.
    const kept = new Set(nodes.filter(({ report }) => report === null).map(({ id }) => id));
    for (const node of nodes) {
      const alarm = toAlarm(node);
      if (alarm === null) continue;
      kept.add(node.id);
      await raiseOrUpdateAlarm(parts, alarm, raised.get(node.id));
    }
    for (const nodeId of raised.keys()) {
      if (!kept.has(nodeId)) await this.transactor.run((tx) => this.alarms.clear(tx, CODE, nodeId));
    }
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
