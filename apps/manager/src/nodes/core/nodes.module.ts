import { Module } from '@nestjs/common';
import { TypeOrmModule } from '@nestjs/typeorm';
import { AlarmsModule } from '../../records/alarms/alarms.module.js';
import { AuditModule } from '../../records/audit/audit.module.js';
import { ChangesModule } from '../../changes/changes.module.js';
import { CertificatesModule } from '../../fleet/certificates/certificates.module.js';
import { ClusterModule } from '../../fleet/cluster/cluster.module.js';
import { OutboxModule } from '../../fleet/commands/outbox.module.js';
import { RelayModule } from '../../fleet/commands/relay.module.js';
import { DrainsModule } from '../../load-balancing/drains/drains.module.js';
import { DatabaseModule } from '../../platform/database/database.module.js';
import { SecretsModule } from '../../platform/secrets/secrets.module.js';
import { EventsModule } from '../../records/events/events.module.js';
import { IdempotencyModule } from '../../platform/idempotency/idempotency.module.js';
import { MachineStatesModule } from '../../fleet/machine-documents/machine-states.module.js';
import { ObservationsModule } from '../../fleet/observations/observations.module.js';
import { OperationsModule } from '../../records/operations/operations.module.js';
import { RedisModule } from '../../platform/redis/redis.module.js';
import { AheadMachines } from '../following/ahead-machines.js';
import { EndpointCalls } from '../following/endpoint-calls.js';
import { MachineFollower } from '../following/machine-follower.js';
import { InstallSources } from '../invitation/install-sources.js';
import { NodeInstallerController } from '../invitation/node-installer.controller.js';
import { PackagesModule } from '../packages/packages.module.js';
import { NodePackages } from '../invitation/node-packages.js';
import { NodeAdmission } from '../joining/node-admission.js';
import { CheckSteps } from '../joining/check-steps.js';
import { Enrolments } from '../joining/enrolments.js';
import { JoinTest } from '../joining/join-test.js';
import { NetworkTest } from '../joining/network-test.js';
import { NodeExaminer } from '../joining/node-examiner.js';
import { TestRequests } from '../joining/test-requests.js';
import { JoinKeysController } from './join-keys.controller.js';
import { MachinesModule } from '../../fleet/machines/machines.module.js';
import { NodeNetworkController } from '../network/node-network.controller.js';
import { NodeNetwork } from '../network/node-network.service.js';
import { NodeAnswers } from './node-answers.js';
import { NodeJoiningService } from './node-joining.service.js';
import { NodeTestEntity, NodeTestRepository } from '../joining/node-test.repository.js';
import { NodeTestsController } from './node-tests.controller.js';
import { NodeViews } from './node-views.js';
import { NodesController } from './nodes.controller.js';
import { NodesService } from './nodes.service.js';
import { PackageInstallationsController } from './package-installations.controller.js';
import { PackageInstallations } from './package-installations.service.js';
import { QuarantineService } from './quarantine.service.js';
import { QueueAlarms } from './queue-alarms.js';
import { OutagesModule } from '../outages/outages.module.js';
import { EmptyNode } from '../removal/empty-node.js';
import { ForgetMachine } from '../removal/forget-machine.js';
import { LeaveRequests } from '../removal/leave-requests.js';
import { MachineMemory } from '../removal/machine-memory.js';
import { RemovalImpact } from '../removal/removal-impact.js';
import { RemovalStart } from '../removal/removal-start.js';
import { RemoveNodeTask } from '../removal/remove-node.task.js';
import { RevokedNodes } from '../removal/revoked-nodes.js';
import { TakeOut } from '../removal/take-out.js';
import { JoinRequestUpkeep } from '../requests/join-request-upkeep.js';
import { JoinRequestRepository } from '../requests/join-request.repository.js';
import { JoinRequestsController } from '../requests/join-requests.controller.js';
import { JoinRequestsService } from '../requests/join-requests.service.js';
import { JoinTokensController } from '../invitation/join-tokens.controller.js';
import { AddNodeTask } from '../tasks/add-node.task.js';
import { MachineWait } from '../tasks/machine-wait.js';
import { NodeTaskRepository } from '../tasks/node-task.repository.js';
import { NodeTaskRunner } from '../tasks/node-task-runner.js';
import { TASK_HANDLERS, type TaskHandler } from '../tasks/task-handler.js';
import { TaskPace } from '../tasks/task-pace.js';
import { TestNodeTask } from '../tasks/test-node.task.js';
import { FirewallModule } from '../firewall/firewall.module.js';

const JOIN = [
  NodeAdmission,
  CheckSteps,
  Enrolments,
  JoinTest,
  NetworkTest,
  NodeExaminer,
  TestRequests,
  NodeTestRepository,
];
const REQUESTS = [JoinRequestRepository, JoinRequestUpkeep, JoinRequestsService, InstallSources, NodePackages];
const REMOVAL = [
  EmptyNode,
  ForgetMachine,
  LeaveRequests,
  MachineMemory,
  RemovalImpact,
  RemovalStart,
  RevokedNodes,
  TakeOut,
];
const HANDLERS = [AddNodeTask, RemoveNodeTask, TestNodeTask];
const TASKS = [MachineWait, NodeTaskRepository, NodeTaskRunner, TaskPace];

@Module({
  imports: [
    DatabaseModule,
    CertificatesModule,
    ClusterModule,
    OperationsModule,
    AuditModule,
    IdempotencyModule,
    ChangesModule,
    DrainsModule,
    EventsModule,
    FirewallModule,
    AlarmsModule,
    RedisModule,
    OutboxModule,
    RelayModule,
    MachineStatesModule,
    ObservationsModule,
    MachinesModule,
    SecretsModule,
    OutagesModule,
    PackagesModule,
    TypeOrmModule.forFeature([NodeTestEntity]),
  ],
  controllers: [
    NodesController,
    NodeTestsController,
    NodeNetworkController,
    PackageInstallationsController,
    JoinKeysController,
    JoinRequestsController,
    JoinTokensController,
    NodeInstallerController,
  ],
  providers: [
    ...JOIN,
    ...REQUESTS,
    ...REMOVAL,
    ...HANDLERS,
    ...TASKS,
    { provide: TASK_HANDLERS, inject: HANDLERS, useFactory: (...handlers: TaskHandler[]) => handlers },
    AheadMachines,
    EndpointCalls,
    MachineFollower,
    NodeAnswers,
    NodeJoiningService,
    NodeNetwork,
    NodeViews,
    NodesService,
    PackageInstallations,
    QuarantineService,
    QueueAlarms,
  ],
  exports: [
    NetworkTest,
    NodeAnswers,
    NodeExaminer,
    NodeJoiningService,
    NodeNetwork,
    NodesService,
    PackageInstallations,
  ],
})
export class NodesModule {}
