import { Injectable } from '@nestjs/common';
import type { ServiceHealthBefore } from '../model/revision.js';
import { ObservationsService } from '../../fleet/observations/observations.js';
import type { Impact } from '../impact.js';

/** Captures the health of the affected services before a change, for comparison afterwards. */
@Injectable()
export class HealthBefore {
  constructor(private readonly observations: ObservationsService) {}

  /**
   * Records the current health of the services that a change modifies. Call this method before the change is committed.
   * Health is determined by comparing the directors' reports with the committed configuration, so a later call would
   * already measure against the new configuration.
   */
  async captureHealth({ services }: Impact): Promise<ServiceHealthBefore[]> {
    const old = services.filter(({ effect }) => effect === 'changed');
    const statuses = await this.observations.virtualServices(old.map(({ id }) => id));
    return old.flatMap(({ id, name }, index): ServiceHealthBefore[] => {
      const status = statuses[index];
      if (status === undefined) return [];
      const healthy = status.servers.filter((server) => server.state === 'up' && server.adminState === 'enabled');
      return [{ id, name, state: status.state, healthyServers: healthy.map((server) => server.id) }];
    });
  }
}
