import { KNOWN_SECTIONS, type MachineState, machineState } from '#libs/contracts';
import { NameServerRig } from '../../../apps/node-agent/src/testing/name-server-rig.js';
import { HandMachine } from './hand-machine.js';
import type { TestManager } from './manager.js';
import type { Stores } from './stores.js';

const REPORT_EVERY_MS = 2000;

/** A node with the role `dns`, which gives its documents to the agent's DNS part and a real Knot. */
export class DnsNode {
  document: MachineState | null = null;
  agentVersion = '0.4.0';
  private working = Promise.resolve();
  private reporter: NodeJS.Timeout | undefined;

  private constructor(
    readonly machine: HandMachine,
    readonly server: NameServerRig,
  ) {}

  static async join(manager: TestManager, stores: Stores, name: string, address: string): Promise<DnsNode> {
    const machine = await HandMachine.join(manager, stores, name, ['dns']);
    const node = new DnsNode(machine, await NameServerRig.create());
    const facts = { agentVersion: node.agentVersion, sections: [...KNOWN_SECTIONS] };
    const addresses = [{ address, prefixLength: 24 }];
    await manager.query(
      `UPDATE machine SET facts = '${JSON.stringify(facts)}', addresses = '${JSON.stringify(addresses)}' WHERE name = '${name}'`,
    );
    const observed = addresses.map((one) => ({ ...one, device: 'eth0', mac: null, managed: false }));
    const redis = await machine.connect();
    const reconcile = (): Promise<void> =>
      (node.working = node.working.then(async () => {
        const { sections = {}, listHashes = {} } = node.document ?? {};
        const report = await node.server.apply({ sections, listHashes });
        await machine
          .report(
            redis,
            machine.machineReport({ ...facts, agentVersion: node.agentVersion, ...report, addresses: observed }),
          )
          .catch(() => undefined);
      }));
    await machine.work(async ({ commandId, type, payload }) => {
      if (type === 'machine-state.apply') {
        const document = machineState.parse((payload as { state: unknown }).state);
        if (document.revision > (node.document?.revision ?? 0)) node.document = document;
        await reconcile();
      }
      await machine.answer(redis, commandId, type === 'addresses.ask' ? { result: { answers: [] } } : {});
    });
    await reconcile();
    node.reporter = setInterval(() => void reconcile(), REPORT_EVERY_MS);
    return node;
  }

  async leave(): Promise<void> {
    clearInterval(this.reporter);
    await this.machine.leave();
    await this.working;
    await this.server.close();
  }
}
