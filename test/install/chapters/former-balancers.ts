import { guideCommand, listCommands } from '../../shared/guides.js';
import { expect } from '../../../lab/src/checks/expect.js';
import { type Chapter, type Installation, runSteps } from '../../../lab/src/install/installation.js';
import type { Machine } from '../../../lab/src/install/machine.js';
import { untilSucceeds } from '../../../lab/src/install/until-succeeds.js';

const PAGE = 'importing.md';
const VIRTUAL_IP = '10.77.0.85';
const HAS_ADDRESS = `ip -brief address show dev eth0 | grep ${VIRTUAL_IP}/`;
const KEEPALIVED = `vrrp_instance WEB {
  interface eth0
  virtual_router_id 85
  virtual_ipaddress {
    ${VIRTUAL_IP}/24
  }
}
`;
const LDIRECTORD = `virtual=${VIRTUAL_IP}:80\n\treal=10.77.0.11:80 gate\n\tprotocol=tcp\n\tchecktype=on\n`;
const [CONFIGURATION, LOG] = ['/etc/ha.d/ldirectord.cf', '/var/log/ldirectord.log'];

async function stopKeepalived({ nodes: [, node] }: Installation): Promise<void> {
  await node.run('cat >/etc/keepalived/keepalived.conf && systemctl start keepalived', { stdin: KEEPALIVED });
  await untilSucceeds(node, HAS_ADDRESS);
  for (const { command } of listCommands(PAGE)) if (/^systemctl .* keepalived$/.test(command)) await node.run(command);
  await untilSucceeds(node, '! pgrep keepalived');
  await node.run(HAS_ADDRESS);
}

/** A container may have no IPVS table, so ldirectord's log has to show whether it has tried to delete its service. */
async function stopLdirectord(node: Machine, start: string, reload: string, stop: string): Promise<void> {
  await node.run(`cat >${CONFIGURATION} && rm -f ${LOG} && ${start}`, { stdin: LDIRECTORD });
  await untilSucceeds(node, `grep 'Added virtual server' ${LOG}`);
  await node.run(`sed -i '1i cleanstop = no' ${CONFIGURATION}`);
  await node.run(guideCommand(PAGE, reload));
  await untilSucceeds(node, `grep Reloading ${LOG}`);
  await node.run(guideCommand(PAGE, stop));
  await untilSucceeds(node, `grep 'terminated on signal' ${LOG} && ! pgrep ldirectord`);
  const log = await node.run(`cat ${LOG}`);
  expect(!/(Removed|Purged|Deleted) virtual server/.test(log), `ldirectord has deleted its service: ${log}`);
}

async function stopLdirectordUnit({ nodes: [, node] }: Installation): Promise<void> {
  await node.run('apt install --no-install-recommends ldirectord && systemctl stop ldirectord');
  await untilSucceeds(node, '! pgrep ldirectord');
  await stopLdirectord(node, 'systemctl start ldirectord', 'systemctl reload', 'systemctl disable');
}

function stopLdirectordResource({ nodes: [, node] }: Installation): Promise<void> {
  const program = `ldirectord ${CONFIGURATION}`;
  return stopLdirectord(node, `${program} start`, `${program} reload`, `${program} stop`);
}

export const formerBalancers: Chapter = {
  name: 'former-balancers',
  about: 'keepalived and ldirectord are stopped as the guide to importing says',
  isByName: true,
  run: runSteps({
    'keepalived ends, and leaves its address': stopKeepalived,
    "ldirectord's unit ends without a cleanup": stopLdirectordUnit,
    'an ldirectord that was started with the name of its file ends without a cleanup': stopLdirectordResource,
  }),
};
