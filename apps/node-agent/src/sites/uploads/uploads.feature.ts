import { FTPS_PORT, type MachineReport, type ObservedUploadServer, SFTP_PORT } from '#libs/contracts';
import { BackgroundProcesses } from '#libs/host';
import type { FeatureContext } from '../../context.js';
import type { Feature } from '../../feature.js';
import { type Needs, neededIf } from '../../machine/missing-packages.js';
import { UploadsPart } from './uploads.part.js';

export const UPLOAD_NEEDS: Needs = { proftpd: 'proftpd-core', '/usr/lib/proftpd/mod_sftp.so': 'proftpd-mod-crypto' };

/** The SFTP and FTPS servers. The SSH server is reported with them, because it has the same accounts. */
export function uploadsFeature(context: FeatureContext, shell: { observe(): readonly ObservedUploadServer[] }) {
  const { host, directory, clock, log, random } = context;
  const part = new UploadsPart({
    state: directory.pathOf('uploads'),
    run: '/run/directorate-uploads',
    stores: '/srv/stores',
    usr: '/usr',
    ports: { sftp: SFTP_PORT, ftps: FTPS_PORT },
    host: host.sites,
    processes: new BackgroundProcesses(),
    clock,
    log,
    random,
    bootId: context.bootId,
    onChange: context.onService,
    effects: context.effects,
  });
  return {
    load: () => part.load(),
    parts: [part],
    programs: () => part.programs(),
    packages: ({ uploads }) => neededIf(uploads !== undefined, UPLOAD_NEEDS),
    packageSets: { uploads: () => UPLOAD_NEEDS },
    unwantedUnits: { 'proftpd-core': ['proftpd.service'] },
    report: (): Pick<MachineReport, 'uploadServers'> => {
      const uploadServers = [...(part.report().uploadServers ?? []), ...shell.observe()];
      return uploadServers.length === 0 ? {} : { uploadServers };
    },
  } satisfies Feature;
}
