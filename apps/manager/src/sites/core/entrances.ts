import { Injectable } from '@nestjs/common';
import { type Spare, WORKING, type Working } from '../../fleet/availability/availability.js';
import {
  getsConnections,
  judgeDirectorSpare,
  judgeHolder,
  type JudgedService,
  judgeVirtualService,
} from '../../fleet/availability/virtual-service-availability.js';
import { judgeSilence, type ReportingNode } from '../../fleet/node-reports/reports.js';
import { ObservationStore } from '../../fleet/observations/observation-store.js';
import { ObservationsService } from '../../fleet/observations/observations.js';
import { readNodeAddresses } from '../../load-balancing/addresses/read-addresses.js';
import { preparedRows } from '../../platform/database/prepared.js';
import { Transactor } from '../../platform/database/transactor.js';
import { servicesAt } from './site-services.js';
import { balances } from '../../fleet/machine-documents/virtual-service-key.js';

/** How clients get from a port of an address to the nodes: through a virtual service, or directly to the address's owner. */
export interface Entrance extends Working, Spare {
  readonly isDirect: boolean;
  /** The ids of the virtual service and its active director, or of the address's owner. */
  readonly ids?: readonly string[];
  /** The nodes that get connections now. Null if that is not known. */
  readonly nodeIds: ReadonlySet<string> | null;
}

const SERVER_NODES = 'SELECT id, node_id AS "nodeId" FROM real_server WHERE virtual_service_id = ANY ($1)';
const FIXED = { isDirect: true, spare: 'none', spareReason: 'Its address cannot move to another node.' } as const;

@Injectable()
export class Entrances {
  constructor(
    private readonly observations: ObservationsService,
    private readonly reports: ObservationStore,
    private readonly transactor: Transactor,
  ) {}

  /** Judges a TCP port of each address, with the same number of queries for any number of addresses. */
  async read(
    addresses: readonly string[],
    port: number,
    nodes: readonly ReportingNode[],
  ): Promise<Map<string, Entrance>> {
    const { reader } = this.transactor;
    const services = (await servicesAt(reader, addresses)).filter((one) => one.isEnabled && balances(one, port));
    const ids = services.map(({ id }) => id);
    const statuses = await this.observations.virtualServices(ids);
    const servers = await preparedRows<{ id: string; nodeId: string | null }>(reader, SERVER_NODES, [ids]);
    const nodeIdsByServer = new Map(servers.map(({ id, nodeId }) => [id, nodeId]));
    const ownerIds = new Map((await readNodeAddresses(reader)).map(({ address, nodeId }) => [address, nodeId]));
    const byAddress = new Map(
      services.flatMap(({ id, addresses: own, address: single }, index) =>
        (own ?? [single]).map((address) => [address, { id, status: statuses[index] }]),
      ),
    );
    return new Map(
      addresses.map((address) => {
        const { id: serviceId = '', status } = byAddress.get(address) ?? {};
        const entrance =
          status === undefined
            ? judgeDirect(
                address,
                nodes.find(({ id }) => id === ownerIds.get(address)),
              )
            : {
                ...this.judgeBalanced({ isEnabled: true, addresses: [address], status }, nodeIdsByServer),
                ids: [serviceId, status.directorId ?? ''],
              };
        return [address, entrance];
      }),
    );
  }

  private judgeBalanced(service: JudgedService, nodeIdsByServer: ReadonlyMap<string, string | null>): Entrance {
    const { pool, servers } = service.status;
    // One hung store fails the health checks of all app servers, which keep serving the sites of the other stores.
    const { state, reason } =
      pool?.servesCachedPages === true
        ? (judgeHolder(service, this.reports) ?? WORKING)
        : judgeVirtualService(service, this.reports);
    const used = servers.filter(getsConnections);
    const nodeIds = used.flatMap(({ id }) => nodeIdsByServer.get(id) ?? []);
    const isKnown = used.length > 0 && nodeIds.length === used.length;
    return {
      state,
      reason,
      ...judgeDirectorSpare(service, this.reports),
      isDirect: false,
      nodeIds: isKnown ? new Set(nodeIds) : null,
    };
  }
}

function judgeDirect(address: string, owner: ReportingNode | undefined): Entrance {
  if (owner === undefined)
    return { state: 'down', reason: `No enabled virtual service serves ${address}.`, ...FIXED, nodeIds: null };
  const direct = { ...FIXED, nodeIds: new Set([owner.id]), ids: [owner.id] };
  if (owner.report === null) return { ...judgeSilence(owner), ...direct };
  if (owner.report.addresses.some((one) => one.address === address)) return { ...WORKING, ...direct };
  return { state: 'down', reason: `${owner.name} no longer has the address ${address}.`, ...direct };
}
