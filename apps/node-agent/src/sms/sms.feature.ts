import { BackgroundProcesses } from '#libs/host';
import type { FeatureContext } from '../context.js';
import type { Feature } from '../feature.js';
import { StateDirectory } from '../shared/state-directory.js';
import { SmsPart } from './sms.part.js';

/** The SMS gateway. `program` is the path of its bundle. */
export function smsFeature(context: FeatureContext, program: string) {
  const { directory, clock, random } = context;
  const part = new SmsPart({
    directory: new StateDirectory(directory.pathOf('sms')),
    program,
    member: context.member,
    processes: new BackgroundProcesses(),
    clock,
    random,
    bootId: context.bootId,
    onChange: context.onService,
    effects: context.effects,
  });
  return {
    load: () => part.load(),
    shutdown: {
      drain: [{ name: 'drain the SMS gateway', run: () => part.drain() }],
      stopServers: [{ name: 'stop the SMS gateway', run: () => part.stopGateway() }],
    },
    parts: [part],
    programs: () => part.programs(),
  } satisfies Feature;
}
