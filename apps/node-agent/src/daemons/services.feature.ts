import { BackgroundProcesses, InstalledUnits, ProcessTree } from '#libs/host';
import type { FeatureContext } from '../context.js';
import type { Feature } from '../feature.js';
import type { RunningProgram } from './running-program.js';
import { ServiceCatalogue } from './service-catalogue.js';
import { ServiceRecords } from './service-records.js';
import { ServiceSupervisor } from './service-supervisor.js';
import { UnitServices } from './unit-services.js';

interface ServicesDependencies {
  /** Whether a writer role wants the service to run here. Null if the service belongs to no role. */
  readonly byRole: (name: string) => boolean | null;
}

/** The services that the node's admin has defined in the catalogue. */
export function servicesFeature(context: FeatureContext, { byRole }: ServicesDependencies) {
  const { config, host, directory, clock, random } = context;
  const serviceRecords = new ServiceRecords(directory, context.bootId);
  const catalogue = new ServiceCatalogue(config.servicesDir, directory.path);
  const services = new ServiceSupervisor({
    catalogue,
    records: serviceRecords,
    units: new UnitServices(new InstalledUnits(host.commands), serviceRecords),
    processes: new BackgroundProcesses(),
    findTree: (process) => ProcessTree.find(process),
    clock,
    random,
    stateDir: config.stateDir,
    unitPrefix: 'service-',
    byRole,
    onChange: context.onService,
  });
  return {
    load: () => serviceRecords.load(),
    commands: {
      'service.control': async ({ service, action }, { commandId }) => {
        const status = await services.control(service, action, commandId);
        context.wakeReporter();
        return status;
      },
    },
    programs: async () => (await services.running()).map(catalogueProgram),
    report: () => ({ services: services.status() }),
    exports: { services, catalogue },
  } satisfies Feature;
}

/** A service from the catalogue is never restarted automatically, because only the admin knows when that is safe. */
function catalogueProgram({ name, pid }: { readonly name: string; readonly pid: number }): RunningProgram {
  const remedy = `Restart it at a quiet time with "directorate commands service NODE ${name} --action restart".`;
  return { name: `service ${name}`, pid, restartIfHarmless: () => Promise.resolve({ remedy }) };
}
