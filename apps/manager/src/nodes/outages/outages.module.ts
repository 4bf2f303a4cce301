import { Module } from '@nestjs/common';
import { MaintenanceGuard } from './maintenance-guard.js';
import { NodeHoldings } from './node-holdings.js';
import { ShutdownForecasts } from './shutdown-forecasts.js';

/** What depends on a node, and what would happen without it. */
@Module({
  providers: [NodeHoldings, ShutdownForecasts, MaintenanceGuard],
  exports: [NodeHoldings, ShutdownForecasts, MaintenanceGuard],
})
export class OutagesModule {}
