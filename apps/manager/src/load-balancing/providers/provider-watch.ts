import { Injectable } from '@nestjs/common';
import { formatNetwork } from '#libs/domain';
import { Reports } from '../../fleet/node-reports/reports.js';
import { BackgroundLoop } from '../../platform/common/background-loop.js';
import { Transactor } from '../../platform/database/transactor.js';
import type { NewAlarm } from '../../records/alarms/alarm.js';
import { AlarmsService } from '../../records/alarms/alarms.service.js';
import { keepAlarms } from '../../records/alarms/keep-alarms.js';
import { readAddressProviders } from './address-provider.entity.js';
import { judgeProvider } from './provider-status.js';

const INTERVAL_MS = 3000;
const CODE = 'address-provider';

/** Keeps an alarm raised for each provider with which a node has trouble. */
@Injectable()
export class ProviderWatch extends BackgroundLoop {
  constructor(
    private readonly alarms: AlarmsService,
    private readonly reports: Reports,
    private readonly transactor: Transactor,
  ) {
    super(INTERVAL_MS);
  }

  async work(): Promise<void> {
    const providers = await readAddressProviders(this.transactor.reader);
    const nodes = await this.reports.readAll();
    const wanted: NewAlarm[] = [];
    const undecidedIds: string[] = [];
    for (const { id, name, networks } of providers) {
      const { state, reason, addresses } = judgeProvider(id, networks.map(formatNetwork), nodes);
      if (state === 'unknown' || state === 'moving') undecidedIds.push(id);
      else if (state !== 'routed' && state !== 'ready') {
        const isMisrouted = addresses.some(({ holder, routedTo }) => holder !== null && holder !== routedTo);
        wanted.push({
          code: CODE,
          severity: isMisrouted || state === 'split' ? 'error' : 'warning',
          subject: { type: 'address-provider', id, name },
          message: `The address provider ${name} has the status ${state}. ${reason}`,
          hint: `See "directorate address-providers show ${name}".`,
        });
      }
    }
    await keepAlarms({ alarms: this.alarms, transactor: this.transactor }, CODE, wanted, undecidedIds);
    if (providers.length === 0) this.sleepUntilChanged(['address_provider']);
  }
}
