import { Injectable } from '@nestjs/common';
import type { Machine } from '../machines/machine.js';
import { MachineRepository } from '../machines/machine.repository.js';
import { ObservationStore } from '../observations/observation-store.js';
import { NODE_DAYS } from './cluster-certificates.js';
import type { WatchedCertificate } from './watched-certificate.js';

const DAY_MS = 86_400_000;

/** Lists the nodes' certificates for expiry monitoring, each with the likely reason why it was not renewed. */
@Injectable()
export class NodeCertificates {
  constructor(
    private readonly machines: MachineRepository,
    private readonly store: ObservationStore,
  ) {}

  async list(): Promise<WatchedCertificate[]> {
    const machines = await this.machines.list();
    return machines.flatMap((machine) => (machine.state === 'joining' ? [] : this.describeCertificate(machine)));
  }

  private describeCertificate({ id, name, certificateExpiresAt }: Machine): WatchedCertificate[] {
    const report = this.store.getLatest(id)?.report;
    const notAfter = report?.certificate?.expiresAt ?? certificateExpiresAt?.toISOString();
    if (notAfter === undefined) return [];
    const notBefore = new Date(Date.parse(notAfter) - NODE_DAYS * DAY_MS).toISOString();
    return [
      {
        subject: { type: 'node', id, name },
        what: `The certificate of ${name}`,
        life: { notBefore, notAfter },
        hint: `The agent renews the certificate as soon as it can reach the manager. Run "directorate-agent status" on ${name} to see why it cannot.`,
      },
    ];
  }
}
