/**
 * Leader election for writer roles (HA resources), on top of an etcd cluster, the arbiter. ADR 0020 describes the
 * protocol. `decisions` has the pure rules, `state` the data in etcd, `elector` the loop that runs in each agent, and
 * `partnership` what two voters do without a witness.
 *
 * - claim: an agent's entry in etcd, bound to its lease. It lists the roles and addresses that the agent holds, and
 *   the roles that it is ready for. Its etcd key is `roles/seat/…`.
 * - reservation: a copy of what a claim holds, bound to a second, long lease. It keeps the roles taken if etcd deletes
 *   the claim too early.
 * - win: the entry that records who last won a role. It outlives the winner.
 * - epoch: the number of a win. It only grows, so it serves as a fencing token.
 * - term: the time for which one node holds a role, in one epoch.
 * - record: a note that a holder leaves for its successors, such as which standby has all commits.
 * - offer: a holder's proposal to hand its role to a successor. The holder serves until the successor accepts.
 * - anchor: the role that another role is tied to. The tied role follows it from node to node.
 * - gate: the kernel's packet filter for a role's addresses. It shuts on a timer unless the lease is renewed.
 * - failsafe mode: a holder that has lost the arbiter keeps a role while all other candidates confirm it (ADR 0045).
 * - restart note: what a restarting agent leaves on disk, so that the next agent can resume its terms (ADR 0031).
 * - era: starts when a voter continues without the others. Each era raises all later epochs by an offset.
 * - regular, standby, survivor: the ranks of a role's candidates. The regular is the primary node. A survivor is
 *   the regular of another role, and takes this role as well when no standby is free.
 */
export { electionSecondsFor, failoverSeconds, RESTART_SECONDS, tieBreakerSeconds } from './decisions/lease-times.js';
export { whatIf, type Fate, type Situation } from './decisions/what-if.js';
export { Stopwatch } from './elector/durations.js';
export type { ElectorEvent, ElectorOptions } from './elector/options.js';
export { RoleElector } from './elector/role-elector.js';
export { beginEra, offsetAfterLoss, readOffset, readWithFirstEra } from './partnership/begin-era.js';
export { Partnership } from './partnership/partnership.js';
export { restartNote, shiftNote, type RestartNote } from './state/restart-note.js';
export type * from './ports.js';
