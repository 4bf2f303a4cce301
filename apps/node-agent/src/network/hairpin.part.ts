import { MAIL_PORTS, type MachineState, type NatSection } from '#libs/contracts';
import type { CommandRunner } from '#libs/host';
import type { MachinePart, PartResult } from '../machine-state/part.js';
import { NftTable } from '../shared/nft-table.js';
import type { StateDirectory } from '../shared/state-directory.js';

/** Lets sites reach their own domains and the mail service behind a NAT that does not send such packets back in. */
export class HairpinPart implements MachinePart {
  readonly id = 'hairpin';
  readonly name = 'hairpin rules';
  private readonly table: NftTable;

  constructor(commands: CommandRunner, directory: StateDirectory) {
    this.table = new NftTable('inet directorate_hairpin', 'hairpin', commands, directory);
  }

  async reconcile(document: Pick<MachineState, 'sections'> | null): Promise<PartResult> {
    const nat = document?.sections?.nat;
    if (nat === undefined) return { aim: '', steps: await this.table.remove(), failures: [] };
    const chain = renderChain(nat);
    return { aim: chain, steps: await this.table.keep(chain), failures: [] };
  }
}

/**
 * Web requests go to this node's nginx, because a real server cannot reach a virtual IP with every forwarding method.
 * Other ports are left alone: the agent may depend on a public address to reach its manager.
 */
function renderChain({ sites, mail }: NatSection): string {
  const rules = sites.map(
    ({ publicAddress }) => `ip daddr ${publicAddress} tcp dport { 80, 443 } dnat ip to 127.0.0.1`,
  );
  if (mail !== null) {
    const ports = Object.values(MAIL_PORTS).join(', ');
    rules.push(`ip daddr ${mail.publicAddress} tcp dport { ${ports} } dnat ip to ${mail.address}`);
  }
  return ['chain output {', 'type nat hook output priority -100', ...rules, '}'].join('\n');
}
