import { DNS_PORT } from '#libs/contracts';
import { BackgroundProcesses, hasKernelIpv6, SpawnRunner } from '#libs/host';
import type { FeatureContext } from '../context.js';
import type { Feature } from '../feature.js';
import { neededIf } from '../machine/missing-packages.js';
import { DnsPart } from './dns.part.js';

const SERVER = { knotd: 'knot' };

/** The name server for the cluster's zones. */
export function dnsFeature(context: FeatureContext) {
  const { host, directory, clock, random } = context;
  const part = new DnsPart({
    state: directory.pathOf('dns'),
    directory: '/var/lib/directorate-dns',
    addresses: hasKernelIpv6() ? ['0.0.0.0', '::'] : ['0.0.0.0'],
    port: DNS_PORT,
    host: host.sites,
    runner: new SpawnRunner(),
    processes: new BackgroundProcesses(),
    clock,
    random,
    bootId: context.bootId,
    onChange: context.onService,
  });
  return {
    load: () => part.load(),
    shutdown: { drain: [{ name: 'drain the name server', run: () => part.drain() }] },
    parts: [part],
    programs: () => part.programs(),
    packages: ({ dns }) => neededIf(dns !== undefined, SERVER),
    packageSets: { dns: () => SERVER },
    unwantedUnits: { knot: ['knot.service'] },
    report: () => part.report(),
  } satisfies Feature;
}
