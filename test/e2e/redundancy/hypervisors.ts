import { once } from 'node:events';
import type { IncomingMessage } from 'node:http';
import { createServer, type Server } from 'node:https';
import { text } from 'node:stream/consumers';
import { createSelfSigned } from '#libs/pki';
import { BOARD_USER } from '../../shared/servers/redfish-board.js';

/** `paused` keeps the memory in RAM, and `suspended` on disk. Both continue without a boot. */
export interface VirtualMachine {
  state: 'on' | 'off' | 'paused' | 'suspended';
}
export const PROXMOX_ID = '104';
export const VCENTER_NAME = 'mail 1';

type Reply = readonly [status: number, body?: object];

async function listen(reply: (request: IncomingMessage, body: string) => Reply): Promise<Server> {
  const { certificatePem: cert, keyPem: key } = await createSelfSigned({ commonName: 'vm', now: new Date(), days: 1 });
  const server = createServer({ cert, key }, (request, response) => {
    void text(request).then((body) => {
      const [status, answer] = reply(request, body);
      response.writeHead(status).end(answer === undefined ? '' : JSON.stringify(answer));
    });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return server;
}

const PROXMOX_STATES = {
  on: { status: 'running', qmpstatus: 'running' },
  paused: { status: 'running', qmpstatus: 'paused' },
  off: { status: 'stopped', qmpstatus: 'stopped' },
  suspended: { status: 'stopped', qmpstatus: 'stopped', lock: 'suspended' },
};

/** The API of a Proxmox VE cluster of two hosts. The virtual machine is on the second one. */
export const startProxmox = (machine: VirtualMachine): Promise<Server> =>
  listen(({ method, url = '', headers }, body) => {
    const call = `${method} ${url.replace('/api2/json', '')}`;
    if (call === 'POST /access/ticket') {
      const form = new URLSearchParams(body);
      const isKnown = form.get('username') === BOARD_USER.userName && form.get('password') === BOARD_USER.password;
      return isKnown ? [200, { data: { ticket: 'PVE:t', CSRFPreventionToken: 'c' } }] : [401, { data: null }];
    }
    if (!decodeURIComponent(headers.cookie ?? '').startsWith('PVEAuthCookie=PVE:t')) return [401];
    const listed = { vmid: Number(PROXMOX_ID), name: 'mail', status: PROXMOX_STATES[machine.state].status };
    const path = `/nodes/pve2/qemu/${PROXMOX_ID}/status`;
    if (call === `POST ${path}/stop` && headers['csrfpreventiontoken'] === 'c') {
      if (machine.state !== 'suspended') machine.state = 'off';
      return [200, { data: 'UPID:pve2' }];
    }
    const data = {
      'GET /nodes': [{ node: 'pve1' }, { node: 'pve2' }],
      'GET /nodes/pve1/qemu': [],
      'GET /nodes/pve2/qemu': [listed],
      'GET /cluster/resources?type=vm': [{ ...listed, type: 'qemu', node: 'pve2' }],
      [`GET ${path}/current`]: PROXMOX_STATES[machine.state],
    }[call];
    return data === undefined ? [500, { data: null }] : [200, { data }];
  });

const VCENTER_STATES = { on: 'POWERED_ON', paused: 'POWERED_ON', off: 'POWERED_OFF', suspended: 'SUSPENDED' };

/** The REST API of vCenter. */
export const startVcenter = (machine: VirtualMachine): Promise<Server> =>
  listen(({ method, url = '', headers }) => {
    const call = `${method} ${decodeURIComponent(url).replace('/rest', '')}`;
    const login = `Basic ${Buffer.from(`${BOARD_USER.userName}:${BOARD_USER.password}`).toString('base64')}`;
    if (call === 'POST /com/vmware/cis/session') return headers.authorization === login ? [200, { value: 's' }] : [401];
    if (headers['vmware-api-session-id'] !== 's') return [401];
    if (call === 'DELETE /com/vmware/cis/session') return [200];
    if (call === 'POST /vcenter/vm/vm-7/power/stop') {
      machine.state = 'off';
      return [200];
    }
    const found = { vm: 'vm-7', name: VCENTER_NAME, power_state: VCENTER_STATES[machine.state] };
    return [200, { value: call === `GET /vcenter/vm?filter.names=${VCENTER_NAME}` ? [found] : [] }];
  });
