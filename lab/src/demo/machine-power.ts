import type { Lab } from '../lab.js';
import { resetNetwork, unplug } from '../host/power.js';
import type { Power } from './guide/guide.js';
import type { Managers } from './managers.js';
import type { Members } from './members.js';

/** A power cut and a boot, as far as the lab's machines can have them. */
export function machinePower(lab: Lab, members: Members, managers: Managers, signal: AbortSignal): Power {
  return {
    async off({ name }) {
      await unplug(lab.machine(name));
      await Promise.all([members.killAgent(name), managers.stackOn(name)?.kill()]);
      await lab.machine(name).killAll();
    },
    async on(member) {
      await resetNetwork(lab.machine(member.name));
      await members.startAgent(member, await managers.prepareAgent(member.name));
      await managers.stackOn(member.name)?.startInPair(signal);
    },
  };
}
