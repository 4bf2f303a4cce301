import { Body, Controller, Get, Inject, Put, Query, Res } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import type { FastifyReply } from 'fastify';
import { readServiceAddresses } from '../../load-balancing/addresses/read-addresses.js';
import type { Actor } from '../../platform/actor/actor.js';
import { CurrentActor, RequireScope } from '../../platform/actor/auth.decorators.js';
import { ChangeAnswers, type OperationAnswer } from '../../changes/change-answers.js';
import { Transactor } from '../../platform/database/transactor.js';
import { ChangeQuery } from '../../platform/http/bodies/change.dto.js';
import { etagOf, IfMatch, type Precondition } from '../../platform/http/headers/etag.js';
import { Changes, Refuses, Shows } from '../../platform/http/openapi.js';
import { Operates } from '../../changes/operates.js';
import { PreferWait } from '../../platform/http/headers/prefer.js';
import { MANAGER_CONFIG, type ManagerConfig } from '../../platform/config/manager-config.js';
import { readManagerBackupTimes } from '../../backups/model/manager-backup-times.js';
import { SecretCipher } from '../../platform/secrets/secret-cipher.js';
import { ClusterView, QuorumIpCandidates, SetUpCluster } from './cluster.dto.js';
import type { ClusterEntity } from '../../fleet/cluster/cluster.entity.js';
import { ClusterService } from './cluster.service.js';
import { ManagerEndpointsService } from '../../fleet/cluster/manager-endpoints.js';
import { topologyAdvice } from '../../fleet/cluster/quorum-ip.js';
import { storageSpace } from '../../fleet/cluster/storage-space.js';

@ApiTags('cluster')
@RequireScope('cluster:read')
@Controller('api/v1/cluster')
export class ClusterController {
  constructor(
    private readonly cluster: ClusterService,
    private readonly endpoints: ManagerEndpointsService,
    private readonly answers: ChangeAnswers,
    private readonly transactor: Transactor,
    private readonly cipher: SecretCipher,
    @Inject(MANAGER_CONFIG) private readonly config: ManagerConfig,
  ) {}

  /** Shows the cluster: its name, topology, quorum IP, and the free space of the manager's storage. */
  @Get()
  @Shows(ClusterView)
  @Refuses()
  async get(@Res({ passthrough: true }) reply: FastifyReply): Promise<ClusterView> {
    const cluster = await this.cluster.get();
    void reply.header('etag', etagOf(cluster.revision));
    return this.view(cluster);
  }

  /** Lists the manager's addresses from which the quorum IP can be chosen. */
  @Get('quorum-ip-candidates')
  @Shows(QuorumIpCandidates)
  @Refuses()
  async candidates(): Promise<QuorumIpCandidates> {
    const candidates = await this.cluster.candidates();
    return { items: candidates.map((candidate) => ({ ...candidate, topologies: [...candidate.topologies] })) };
  }

  /** Sets up the cluster, or later changes its name, topology or quorum IP. A new quorum IP is sent to every node. */
  @Put()
  @RequireScope('cluster:write')
  @Changes('address-in-use')
  @Operates(ClusterView)
  async setUp(
    @CurrentActor() actor: Actor,
    @IfMatch() precondition: Precondition,
    @Body() input: SetUpCluster,
    @Query() query: ChangeQuery,
    @PreferWait() waitSeconds: number,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<OperationAnswer<ClusterView>> {
    const result = await this.cluster.setUp(actor, input, precondition, query.dryRun);
    return this.answers.respond(reply, result, { waitSeconds, view: (cluster) => this.view(cluster) });
  }

  private async view(cluster: ClusterEntity): Promise<ClusterView> {
    const { id, name, revision, createdAt, updatedAt, topology, quorumIp, epoch, setUpAt } = cluster;
    const virtualIps = await readServiceAddresses(this.transactor.reader);
    return {
      id,
      name,
      revision,
      createdAt,
      updatedAt,
      spec: { topology, quorumIp, minHealthyNodes: cluster.minHealthyNodes },
      status: {
        isSetUp: setUpAt !== null,
        setUpAt,
        epoch,
        endpoints: this.endpoints.listEndpoints(cluster),
        storage: await storageSpace(this.config.stateDir),
        backup: await readManagerBackupTimes(this.config.stateDir, this.transactor.reader, this.cipher),
        advice: topologyAdvice(topology, virtualIps.length),
      },
    };
  }
}
