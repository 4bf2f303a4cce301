import { Injectable } from '@nestjs/common';
import type { WebTool } from '#libs/contracts';
import { readToolDomains, readWebmailDatabase } from '../databases/model/tool-logins.js';
import { type ReportingNode, Reports } from '../fleet/node-reports/reports.js';
import { readMailService } from '../mail/model/mail-service.entity.js';
import type { Actor } from '../platform/actor/actor.js';
import { Transactor } from '../platform/database/transactor.js';
import type { WebToolView } from './web-tool.dto.js';

const TITLES: Readonly<Record<WebTool, string>> = { adminer: 'Adminer', webmail: 'Webmail' };

/** Finds where a tool is, and what keeps it from working. */
@Injectable()
export class WebToolConditions {
  constructor(
    private readonly transactor: Transactor,
    private readonly reports: Reports,
  ) {}

  async read(tool: WebTool, actor: Actor): Promise<WebToolView> {
    const [domain] = await readToolDomains(this.transactor.reader, tool);
    const [title, seesNodes] = [TITLES[tool], actor.scopes.has('nodes:read')];
    if (domain === undefined) {
      const advice = seesNodes ? 'It needs its own host name (a service domain).' : 'Ask your hosting provider.';
      return { url: null, obstacle: `${title} is not set up. ${advice}` };
    }
    const obstacle = await this.findObstacle(tool);
    const forOwners = `${title} is unavailable right now. Try again later, or ask your hosting provider.`;
    return { url: `https://${domain}/`, obstacle: obstacle === null || seesNodes ? obstacle : forOwners };
  }

  private async findObstacle(tool: WebTool): Promise<string | null> {
    const { reader } = this.transactor;
    if (tool === 'webmail') {
      if ((await readMailService(reader)) === undefined) return 'Webmail needs the mail service. Add it first.';
      if ((await readWebmailDatabase(reader)) === null)
        return 'Webmail needs a database service for its contacts and settings. Add one first.';
    }
    const servers = (await this.reports.readAll()).filter(
      ({ roles, report }) => roles.includes('app-server') && report !== null,
    );
    if (servers.length === 0) return 'No app server is up.';
    return servers.flatMap((node) => findProblem(node, tool) ?? [])[0] ?? null;
  }
}

function findProblem(node: ReportingNode, tool: WebTool): string | null {
  const observed = node.report?.webTools?.find(({ name }) => name === tool);
  if (observed === undefined) return `${TITLES[tool]} has not started on ${node.name} yet.`;
  return observed.problem === null ? null : `On ${node.name}, ${observed.problem}.`;
}
