import { Injectable, Logger, type OnApplicationShutdown, type OnModuleInit } from '@nestjs/common';
import { firewallPlanKey } from '#libs/contracts';
import { messageOf } from '#libs/errors';
import { ReportNews } from '../../fleet/observations/report-news.js';
import { RedisRuns } from '../../platform/redis/redis-runs.js';
import { FirewallPlans } from './firewall-plans.js';

const KEPT_SECONDS = 30;

/** Sends a node its plan for `directorate-agent doctor`. While the firewall is off, the plan is in no document. */
@Injectable()
export class PlanRequests implements OnModuleInit, OnApplicationShutdown {
  private readonly logger = new Logger(PlanRequests.name);
  private running: Promise<void> | null = null;

  constructor(
    private readonly news: ReportNews,
    private readonly plans: FirewallPlans,
    private readonly runs: RedisRuns,
  ) {}

  onModuleInit(): void {
    // A request is repeated in every report, so one that is skipped or fails is answered later.
    this.news.listen((machineId, { firewallPlanRequest }) => {
      if (firewallPlanRequest === undefined) return;
      this.running ??= this.answer(machineId, firewallPlanRequest)
        .catch((error: unknown) => this.logger.warn(`Cannot send node ${machineId} its ports: ${messageOf(error)}`))
        .finally(() => (this.running = null));
    });
  }

  async onApplicationShutdown(): Promise<void> {
    await this.running;
  }

  private async answer(machineId: string, requestId: string): Promise<void> {
    const plan = (await this.plans.read()).get(machineId);
    if (plan)
      await this.runs.redis.set(firewallPlanKey(machineId, requestId), JSON.stringify(plan), 'EX', KEPT_SECONDS);
  }
}
