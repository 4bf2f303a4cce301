export type { HealthStatus, InitialState, ProbeResult, RiseFall } from './health-tracker.js';
export type { CheckChange, CheckEngineOptions, CheckScheduling, CheckTask } from './engine/check-task.js';
export type {
  CheckFilePort,
  DatagramSocket,
  Dialer,
  DialTarget,
  MachinePort,
  MachineSign,
  ProgramPort,
} from './probes/wire/dialer.js';
export type { ProbeTarget, ProbeTools } from './probes/probe-target.js';
export { probe } from './probes/probe.js';
export { CheckEngine } from './engine/check-engine.js';
export { expectationOf } from './expectation.js';
export { pingOnce, type PingOutcome } from './engine/ping-once.js';
