import { Injectable } from '@nestjs/common';
import { nfsExportFindings, type NfsExportRequest } from '#libs/contracts';
import { canonicalAddress } from '#libs/domain';
import { DomainError, messageOf } from '#libs/errors';
import { MachineQuestions } from '../../fleet/commands/machine-questions.js';
import type { Actor } from '../../platform/actor/actor.js';
import { type ReportingNode, Reports } from '../../fleet/node-reports/reports.js';
import type { ExamineFiler, FilerExaminationView, FilerNodeView } from './nfs-export-check.dto.js';
import { notAsked, summaryOf, toNodeResult } from './export-verdicts.js';

/**
 * How long to wait for a node's result. A node waits 4 seconds for each server address that does not answer, so this
 * limit allows for three such addresses.
 */
const PATIENCE_MS = 15_000;

/**
 * Has every node that serves sites check, from its own address, whether it could mount an NFS export. Nothing is
 * mounted.
 */
@Injectable()
export class NfsExportChecks {
  constructor(
    private readonly reports: Reports,
    private readonly questions: MachineQuestions,
  ) {}

  async checkExport(actor: Actor, { servers, path, fsid }: ExamineFiler): Promise<FilerExaminationView> {
    const nodes = (await this.reports.readAll()).filter(({ roles }) => roles.includes('app-server'));
    if (nodes.length === 0) {
      const hint = 'Give a node the role app-server first. Only nodes with that role mount stores.';
      throw new DomainError('conflict', 'No node would mount this export.', { hint });
    }
    const question = { servers: servers.map(canonicalAddress), path, fsid: fsid ?? null };
    return summaryOf(await Promise.all(nodes.map((node) => this.checkFromNode(actor, node, question))));
  }

  private async checkFromNode(actor: Actor, node: ReportingNode, question: NfsExportRequest): Promise<FilerNodeView> {
    const { id: nodeId, name } = node;
    const named = { nodeId, name };
    if (node.report === null) return notAsked(named, node.silence);
    try {
      const result = await this.questions.queryNode(actor, {
        machineId: nodeId,
        machineName: name,
        type: 'filer.examine',
        payload: question,
        kind: 'filer.examine',
        title: `Check the export ${question.path} of ${question.servers.join(', ')} from ${name}`,
        step: 'Check the external NFS server',
        patienceMs: PATIENCE_MS,
      });
      return toNodeResult(named, nfsExportFindings.parse(result));
    } catch (error) {
      return notAsked(named, messageOf(error));
    }
  }
}
