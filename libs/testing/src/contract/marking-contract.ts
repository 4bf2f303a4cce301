import { deepEqual, equal } from 'node:assert/strict';
import { planPacketMarks, type MarkingStep, type PacketMark } from '#libs/net';
import type { MarkingPort } from '#libs/host';
import type { ContractCase } from './contract-case.js';

const web: PacketMark = { address: '192.0.2.80', protocol: 'tcp', from: 80, to: 80, mark: 0x4401_0000 };
const some: readonly PacketMark[] = [
  web,
  { ...web, from: 8000, to: 8063 },
  { ...web, protocol: 'udp', from: 1, to: 65_535, mark: 0x4401_0001 },
  { ...web, address: '2001:db8:0::80', protocol: 'sctp', mark: 0x4401_0002 },
];

/** Applies the steps that lead to `marks`, and returns how many there were. */
async function bring(marking: MarkingPort, marks: readonly PacketMark[]): Promise<number> {
  const steps: MarkingStep[] = planPacketMarks(marks, await marking.observe());
  for (const step of steps) await marking.apply(step);
  deepEqual(planPacketMarks(marks, await marking.observe()), []);
  return steps.length;
}

/** The contract of every packet-marking port. */
export const markingContract: readonly ContractCase<MarkingPort>[] = [
  {
    name: 'marks single ports and ranges of every protocol and family, and reads them back as they were written',
    run: async (marking) => {
      equal(await bring(marking, some), 1);
      equal(await bring(marking, some), 0);
    },
  },
  {
    name: 'replaces the marked ports',
    run: async (marking) => {
      equal(await bring(marking, [web]), 1);
      equal(await bring(marking, [{ ...web, to: 90 }]), 1);
    },
  },
  {
    name: 'has no table when nothing is marked, however often it is removed',
    run: async (marking) => {
      await bring(marking, []);
      await marking.apply({ kind: 'remove-marks', reason: 'the contract' });
      equal(await marking.observe(), null);
    },
  },
];
