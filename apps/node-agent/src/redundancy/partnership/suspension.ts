import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import type { IncomingMessage } from 'node:http';
import { request } from 'node:https';
import { text } from 'node:stream/consumers';
import { z } from 'zod';
import { type FenceDevice, fencePortOf } from '#libs/contracts';

/** The CAs that the fence agents trust. Node.js would use its own list, which lacks those that an admin added. */
const SYSTEM_CAS = '/etc/ssl/certs/ca-certificates.crt';
const VCENTER_SESSION = '/rest/com/vmware/cis/session';

const proxmoxLogin = z.object({ data: z.object({ ticket: z.string() }) });
const proxmoxMachines = z.object({ data: z.array(z.object({ vmid: z.coerce.string(), node: z.string() })) });
const proxmoxStatus = z.object({ data: z.object({ lock: z.string().nullish() }) });
const vcenterLogin = z.object({ value: z.string() });
const vcenterMachines = z.object({ value: z.array(z.object({ vm: z.string(), power_state: z.string() })) });

type Call = (method: string, path: string, headers: Record<string, string>, body?: string) => Promise<unknown>;

/**
 * Asks the hypervisor whether a virtual machine is suspended to disk. The fence agents report such a machine as off,
 * but it resumes with its services running. With `powersOff`, vCenter is first asked to power a suspended machine off;
 * Proxmox has no such command for ordinary users.
 */
export async function isSuspended(device: FenceDevice, signal: AbortSignal, powersOff = false): Promise<boolean> {
  switch (device.kind) {
    case 'redfish':
    case 'ipmi':
    case 'apc':
      return false;
    case 'pve':
      return isHibernatedInProxmox(device, connect(device, signal));
    case 'vmware_rest':
      return isSuspendedInVcenter(device, connect(device, signal), powersOff);
  }
}

async function isHibernatedInProxmox({ userName, password, target }: FenceDevice, call: Call): Promise<boolean> {
  const form = new URLSearchParams({ username: userName, password }).toString();
  const formType = { 'content-type': 'application/x-www-form-urlencoded' };
  const { ticket } = proxmoxLogin.parse(await call('POST', '/api2/json/access/ticket', formType, form)).data;
  const session = { cookie: `PVEAuthCookie=${ticket}` };
  // This list is some seconds old, so it is used only to find the host.
  const { data } = proxmoxMachines.parse(await call('GET', '/api2/json/cluster/resources?type=vm', session));
  const machine = data.find(({ vmid }) => vmid === target);
  if (machine === undefined) throw new Error(`Proxmox does not list the virtual machine ${target}.`);
  const path = `/api2/json/nodes/${encodeURIComponent(machine.node)}/qemu/${machine.vmid}/status/current`;
  return proxmoxStatus.parse(await call('GET', path, session)).data.lock?.startsWith('suspend') === true;
}

async function isSuspendedInVcenter(device: FenceDevice, call: Call, powersOff: boolean): Promise<boolean> {
  const { userName, password, target } = device;
  const authorization = `Basic ${Buffer.from(`${userName}:${password}`).toString('base64')}`;
  const { value } = vcenterLogin.parse(await call('POST', VCENTER_SESSION, { authorization }));
  const session = { 'vmware-api-session-id': value };
  const findSuspendedId = async (): Promise<string | null> => {
    const path = `/rest/vcenter/vm?filter.names=${encodeURIComponent(target ?? '')}`;
    const [machine] = vcenterMachines.parse(await call('GET', path, session)).value;
    if (machine === undefined) throw new Error(`vCenter does not list the virtual machine ${target}.`);
    return machine.power_state === 'SUSPENDED' ? machine.vm : null;
  };
  try {
    const id = await findSuspendedId();
    if (id === null || !powersOff) return id !== null;
    await call('POST', `/rest/vcenter/vm/${encodeURIComponent(id)}/power/stop`, session);
    return (await findSuspendedId()) !== null;
  } finally {
    await call('DELETE', VCENTER_SESSION, session).catch(() => undefined);
  }
}

function connect(device: FenceDevice, signal: AbortSignal): Call {
  const { host, verifiesCertificate } = device;
  const ca = verifiesCertificate && existsSync(SYSTEM_CAS) ? readFileSync(SYSTEM_CAS) : undefined;
  const server = { host, port: fencePortOf(device), ca, rejectUnauthorized: verifiesCertificate, agent: false, signal };
  return async (method, path, headers, body = '') => {
    const sent = request({ ...server, method, path, headers: { accept: 'application/json', ...headers } });
    // An error after the response has begun also ends the response, which reports it.
    sent.on('error', () => undefined).end(body);
    const [response] = (await once(sent, 'response')) as [IncomingMessage];
    const answer = await text(response);
    if (response.statusCode !== 200) throw new Error(`${host} answered ${response.statusCode} to ${method} ${path}.`);
    return answer === '' ? null : (JSON.parse(answer) as unknown);
  };
}
