import { ulid } from 'ulid';
import {
  type CommandPayload,
  type FirewallExamination,
  firewallPlanKey,
  type KeptListener,
  type MachineReport,
  toKeptRule,
} from '#libs/contracts';
import { BackgroundProcesses, trackRulesetChanges, type CommandRunner } from '#libs/host';
import type { FeatureContext } from '../../context.js';
import type { Feature } from '../../feature.js';
import { knockAtManager } from '../../shared/knock-at-manager.js';
import { oneLine } from '../../shared/one-line.js';
import { StateDirectory } from '../../shared/state-directory.js';
import { findCutOff } from './find-cut-off.js';
import { FirewallFiles } from './firewall-files.js';
import { FirewallPart } from './firewall.part.js';
import { listMissingCommands, readForeignFirewalls } from './foreign/missing-rules.js';
import { readHostNetwork } from './foreign/host-network.js';
import { readListeners } from './listeners.js';
import { withoutUnusedNfsHelpers } from './nfs-helpers.js';
import { SshPorts } from './ssh-ports.js';

/** Well below the time for which a knock lets a node in. */
const KNOCK_MS = 60_000;
const [PLAN_PATIENCE_MS, PLAN_POLL_MS] = [8000, 200];

interface Queue {
  status(): { readonly isConnected: boolean; readonly address: string | null };
  read(key: string): Promise<string | null>;
}

/** The node's firewall. */
export function firewallFeature(context: FeatureContext, queue: Queue) {
  const { config, host, directory, bootId, clock } = context;
  const files = new FirewallFiles(new StateDirectory(directory.pathOf('firewall')), new BackgroundProcesses(), bootId);
  const part = new FirewallPart({
    commands: host.commands,
    files,
    clock,
    isSuspended: config.isFirewallSuspended,
    hasRulesetChanged: trackRulesetChanges(),
  });
  let knocking: NodeJS.Timeout | undefined;
  let planRequestId: string | undefined;

  function repeatKnock(): void {
    const [member, { address }] = [context.member(), queue.status()];
    if (member === null || address === null || part.report() === undefined) return;
    knockAtManager({ address, port: member.endpoints.redisPort, password: member.redis.password });
  }

  async function requestFirewallPlan(): Promise<unknown> {
    const member = context.member();
    if (member === null) return null;
    const key = firewallPlanKey(member.machineId, (planRequestId ??= ulid()));
    context.wakeReporter();
    const untilMs = clock.monotonicMs() + PLAN_PATIENCE_MS;
    let text: string | null = null;
    while (text === null && queue.status().isConnected && clock.monotonicMs() < untilMs) {
      await clock.sleep(PLAN_POLL_MS);
      text = await queue.read(key);
    }
    planRequestId = undefined;
    return JSON.parse(text ?? 'null');
  }

  return {
    start: { afterApply: () => void (knocking = setInterval(repeatKnock, KNOCK_MS).unref()) },
    stop: { loops: () => clearInterval(knocking) },
    earlyParts: [part],
    commands: {
      'firewall.admit': ({ addresses }) => part.admit(addresses).then(() => null),
      'firewall.examine': (question) => examine(host.commands, question, part.report()?.kept ?? []),
    },
    report: (): Pick<MachineReport, 'firewall' | 'firewallPlanRequest'> => ({
      firewall: part.report(),
      firewallPlanRequest: planRequestId,
    }),
    exports: { requestFirewallPlan },
  } satisfies Feature;
}

async function examine(
  commands: CommandRunner,
  { plan, foreignServices }: CommandPayload<'firewall.examine'>,
  kept: readonly KeptListener[],
): Promise<FirewallExamination> {
  const sshPorts = await new SshPorts(commands).read();
  const listeners = [
    ...(await withoutUnusedNfsHelpers(await readListeners(commands, { withPrograms: true }))),
    ...foreignServices.map((service) => ({ ...service, programs: ['IPVS'], isOfRoot: true })),
  ];
  const network = await readHostNetwork(commands);
  const missing = (await readForeignFirewalls(commands)).flatMap((one) => listMissingCommands(one, plan, network));
  return {
    sshPorts,
    cutOff: findCutOff({ ...plan, rules: [...plan.rules, ...kept.map(toKeptRule)] }, sshPorts, listeners),
    missingCommands: missing.slice(0, 1000).map((one) => oneLine(one, 1000)),
  };
}
