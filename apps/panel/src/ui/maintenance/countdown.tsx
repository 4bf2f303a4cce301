import type { ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { useNow } from '../time.js';
import { remaining } from './remaining.js';

export type Maintenance = Schemas['MaintenanceView'];

export function Countdown({ maintenance }: { maintenance: Maintenance }): ReactElement {
  return <>{remaining(maintenance, useNow(1_000))}</>;
}
