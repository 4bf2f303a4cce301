export { LabError, type LabErrorCode } from './errors.js';
export { Lab } from './lab.js';
export { LocalPrograms } from './programs/local-programs.js';
export { argvInNetwork, tiedToOwner } from './machines/namespace-exec.js';
export { LAB_PACKAGES } from './run/preflight.js';
export { mustRun, Runner } from './programs/runner.js';
export { cleanUpLeftovers, type Leftovers } from './run/teardown.js';
export type {
  ExecOptions,
  ExecResult,
  ExtraNic,
  LabKernelMode,
  LabMachine,
  LabOptions,
  LabProcess,
  LabStep,
  MachineSpec,
  Placement,
  ProcessEnd,
  ProgramRunner,
  SpawnOptions,
} from './types.js';
