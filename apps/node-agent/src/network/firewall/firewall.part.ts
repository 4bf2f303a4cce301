import {
  type FirewallSection,
  type KeptListener,
  type MachineState,
  type ObservedFirewall,
  toKeptRule,
} from '#libs/contracts';
import type { CommandRunner } from '#libs/host';
import { NETWORK_CHECK_MS } from '../../machine-state/pace.js';
import type { MachinePart, PartResult } from '../../machine-state/part.js';
import type { Clock } from '../../shared/clock.js';
import { readOptional } from '../../shared/read-optional.js';
import type { FirewallFiles } from './firewall-files.js';
import { findListenersToKeep, selectStillKept } from './kept-listeners.js';
import { REMOVE_TABLE, renderAdmission, renderTable, TABLE } from './render-table.js';
import { SshPorts } from './ssh-ports.js';

interface FirewallOptions {
  readonly commands: CommandRunner;
  readonly files: FirewallFiles;
  readonly clock: Pick<Clock, 'monotonicMs'>;
  readonly isSuspended: boolean;
  /** Says whether any nftables table has changed since the last call. */
  readonly hasRulesetChanged: () => boolean;
}

const ROLLED_BACK =
  'The new rules were not confirmed before their deadline or a reboot, so the previous rules are in effect.';

/** Lists the firewall's rules without what traffic changes. The result is empty if there is no table. */
export async function listTable(commands: CommandRunner): Promise<string> {
  const text = await readOptional(commands, 'nft', ['--stateless', '--terse', 'list', 'table', ...TABLE.split(' ')]);
  return text.replaceAll(/\s*# count \d+/g, '');
}

/** Keeps the firewall's nftables table as the document describes it. */
export class FirewallPart implements MachinePart {
  readonly id = 'firewall';
  readonly name = 'firewall';
  private readonly sshPorts: SshPorts;
  private written: { readonly rules: string; readonly listing: string } | null = null;
  private checked: { readonly section: FirewallSection; readonly atMs: number; readonly result: PartResult } | null =
    null;
  private observed: ObservedFirewall | undefined;
  private wasIntact = false;

  constructor(private readonly options: FirewallOptions) {
    this.sshPorts = new SshPorts(options.commands);
  }

  report(): ObservedFirewall | undefined {
    return this.observed;
  }

  async admit(addresses: readonly string[]): Promise<void> {
    if (this.written !== null && this.written.rules !== REMOVE_TABLE) await this.load(renderAdmission(addresses));
  }

  async reconcile(document: Pick<MachineState, 'sections'> | null): Promise<PartResult> {
    const section = document?.sections?.firewall;
    if (section === undefined || this.options.isSuspended) {
      const steps = await this.turnOff();
      this.observed = section && { state: 'suspended', sshPorts: [], trialId: section.trial?.id };
      return { aim: REMOVE_TABLE, steps, failures: [] };
    }
    const atMs = this.options.clock.monotonicMs();
    if (this.checked?.section === section && atMs - this.checked.atMs < NETWORK_CHECK_MS)
      return { ...this.checked.result, steps: [] };
    this.checked = { section, atMs, result: await this.enforce(section) };
    return this.checked.result;
  }

  private async enforce(section: FirewallSection): Promise<PartResult> {
    const { files } = this.options;
    const { trial } = section;
    const sshPorts = await this.sshPorts.read();
    const confirmed = trial === undefined ? section : await files.readConfirmed();
    const recorded = await this.readKept([section, confirmed], sshPorts);
    const listKept = (one: FirewallSection | null): KeptListener[] =>
      one?.keepsListeners === true ? selectStillKept(one, recorded) : [];
    const render = (one: FirewallSection): string =>
      renderTable({ ...one, rules: [...one.rules, ...listKept(one).map(toKeptRule)] }, sshPorts);
    const confirmedRules = confirmed === null ? REMOVE_TABLE : render(confirmed);
    await files.saveConfirmed(confirmed, confirmedRules).catch(async (error: unknown) => {
      // A full disk must not keep a new SSH port closed.
      if (files.exist()) await this.write(confirmedRules);
      throw error;
    });
    const isTrying = trial !== undefined && (await files.continueTrial(trial));
    const rules = isTrying ? render(section) : confirmedRules;
    const steps = await this.write(rules);
    if (trial === undefined) await files.endTrial();
    const state = trial === undefined ? 'on' : isTrying ? 'unconfirmed' : 'rolled-back';
    const kept = listKept(isTrying ? section : confirmed);
    this.observed = { state, sshPorts, trialId: trial?.id, ...(kept.length > 0 && { kept }) };
    return {
      aim: rules,
      steps,
      failures: state === 'rolled-back' ? [{ subject: this.name, message: ROLLED_BACK }] : [],
    };
  }

  /** The record is kept for as long as a rollback may need it. */
  private async readKept(sections: readonly (FirewallSection | null)[], sshPorts: number[]): Promise<KeptListener[]> {
    const { commands, files } = this.options;
    const section = sections.find((one) => one?.keepsListeners === true);
    if (section) return files.recordKept(() => findListenersToKeep(commands, section, sshPorts));
    await files.forgetKept();
    return [];
  }

  private async turnOff(): Promise<string[]> {
    const { files } = this.options;
    if (!files.exist()) return [];
    const steps = await this.write(REMOVE_TABLE);
    await files.remove();
    this.checked = null;
    return steps;
  }

  private async write(rules: string): Promise<string[]> {
    const { commands } = this.options;
    if (this.written?.rules === rules && (await this.isIntact(this.written.listing))) return [];
    this.wasIntact = false;
    // A set or chain that is declared differently, for example by another release, cannot be changed in place.
    await this.load(rules).catch(() => this.load(REMOVE_TABLE + rules));
    const listing = await listTable(commands);
    if (listing === '' && rules !== REMOVE_TABLE) throw new Error(`Another program has deleted the table ${TABLE}.`);
    this.written = { rules, listing };
    return [`nft ${rules === REMOVE_TABLE ? 'delete' : 'add'} table ${TABLE}`];
  }

  private async isIntact(listing: string): Promise<boolean> {
    if (this.options.hasRulesetChanged()) this.wasIntact = false;
    this.wasIntact ||= listing === (await listTable(this.options.commands));
    return this.wasIntact;
  }

  private async load(rules: string): Promise<void> {
    await this.options.commands.run({ program: 'nft', args: ['-f', '-'], stdin: rules });
  }
}
