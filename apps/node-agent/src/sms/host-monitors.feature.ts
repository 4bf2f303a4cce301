import type { FeatureContext } from '../context.js';
import type { Feature } from '../feature.js';
import { HostMonitorsPart } from './host-monitors.part.js';

export function hostMonitorsFeature({ probe, clock, random, wakeReporter }: FeatureContext) {
  const part = new HostMonitorsPart({ probe, clock, random, onChange: wakeReporter });
  return {
    stop: { afterReports: () => part.stop() },
    parts: [part],
    report: () => part.report(),
  } satisfies Feature;
}
