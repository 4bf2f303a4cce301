import { pathProbeStep } from '#libs/contracts';
import { LinuxNetwork, SpawnRunner } from '#libs/host';
import { PathProbes } from '../../apps/node-agent/src/nodes/join/path-probes.js';

// Runs the agent's part of the network test in a namespace, for the parent process.
const probes = new PathProbes(new LinuxNetwork(new SpawnRunner()));
process.on('message', (step) => void probes.run(pathProbeStep.parse(step)).then((ends) => process.send?.(ends)));
