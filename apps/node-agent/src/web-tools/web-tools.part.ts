import { mkdir } from 'node:fs/promises';
import {
  type DocumentSections,
  type MachineState,
  type ObservedWebTools,
  WEB_TOOLS,
  type WebTool,
} from '#libs/contracts';
import { messageOf } from '#libs/errors';
import { createDaemonHome, type DaemonContext, type DaemonHome } from '../daemons/daemon.js';
import type { Failure, MachinePart, PartResult, PartWarning } from '../machine-state/part.js';
import { oneLine } from '../shared/one-line.js';
import { TOOL_PROGRAMS } from './tool-programs.js';
import { ToolServer, type ToolServerOptions } from './tool-server.js';
import { type ManagerAccess, renderToolSettings } from './tool-settings.js';

export interface WebToolsOptions extends DaemonContext, ToolServerOptions {
  /** The directory for the records and the logs of the processes. */
  readonly state: string;
  readonly member: () => ManagerAccess | null;
}

/** How soon an updated package or a new address of the manager is noticed. */
const CHECK_MS = 30_000;

/** Runs Adminer and Roundcube (ADR 0063). The front nginx of the sites passes their requests on. */
export class WebToolsPart implements MachinePart {
  readonly id = 'web-tools';
  readonly name = 'Adminer and webmail';
  observed: ObservedWebTools = [];
  private readonly home: DaemonHome;
  private readonly servers: readonly ToolServer[];
  private readonly prepared = new Map<WebTool, { readonly sections: DocumentSections; readonly atMs: number }>();

  constructor(private readonly options: WebToolsOptions) {
    this.home = createDaemonHome(options.state, options);
    this.servers = WEB_TOOLS.map((name) => new ToolServer(name, TOOL_PROGRAMS[name], this.home, options));
  }

  load(): Promise<void> {
    return this.home.records.load();
  }

  async reconcile(document: Pick<MachineState, 'sections'> | null): Promise<PartResult> {
    const [sections, member] = [document?.sections, this.options.member()];
    const observed: ObservedWebTools = [];
    const failures: Failure[] = [];
    const warnings: PartWarning[] = [];
    for (const server of this.servers) {
      const { name } = server;
      if (sections?.webTools?.[name] === undefined || member === null) {
        this.prepared.delete(name);
        await server
          .remove()
          .catch((error: unknown) => failures.push({ subject: name, message: messageOf(error), concerns: [] }));
        continue;
      }
      // The packages are installed after a tool is turned on, so their absence must not fail that change.
      const problem = await this.run(server, sections, member).catch((error: unknown) =>
        oneLine(messageOf(error), 500),
      );
      observed.push({ name, problem });
      if (problem !== null) warnings.push({ message: problem, selectSettings: ({ webTools }) => webTools?.[name] });
    }
    this.observed = observed;
    return { aim: '', steps: [], failures, warnings };
  }

  private async run(server: ToolServer, sections: DocumentSections, member: ManagerAccess): Promise<string | null> {
    const { clock, state } = this.options;
    const last = this.prepared.get(server.name);
    if (last?.sections !== sections || clock.monotonicMs() - last.atMs >= CHECK_MS) {
      await mkdir(state, { recursive: true, mode: 0o700 });
      await server.prepare(renderToolSettings(server.name, sections, member));
      this.prepared.set(server.name, { sections, atMs: clock.monotonicMs() });
    }
    return (await server.run()) ? null : `${TOOL_PROGRAMS[server.name].title} is starting`;
  }
}
