import { isDeepStrictEqual } from 'node:util';
import type { IpvsTable } from '#libs/domain';
import type { IpvsPort } from '#libs/host';

const READINGS_MAX = 4;

/**
 * Reads the kernel's table until two readings agree. The kernel dumps the table in pieces. If another program changes
 * it meanwhile, a service may be missing, duplicated or without its servers, and no error is reported
 * (ip_vs_genl_dump_services() and _dests() in ip_vs_ctl.c). The agent would then try to recreate its own service, be
 * refused, and treat it as foreign from then on.
 */
export class SteadyTable {
  private agreed: IpvsTable | null = null;

  constructor(private readonly ipvs: Pick<IpvsPort, 'table'>) {}

  /** Needs only one reading while the table is unchanged. If it keeps changing, the last reading is returned. */
  async read(): Promise<IpvsTable> {
    let last = this.agreed ?? (await this.ipvs.table());
    for (let readings = 0; readings < READINGS_MAX; readings += 1) {
      const next = await this.ipvs.table();
      if (next === last || isDeepStrictEqual(next, last)) return (this.agreed = next);
      last = next;
    }
    return last;
  }
}
