/** The management board of a host that is powered on, with a certificate that the hosts of a tour trust. */
import { readFileSync } from 'node:fs';
import { startRedfishBoard } from '../shared/servers/redfish-board.js';
import { CERTIFICATE, KEY } from './outside.js';

let isOn = true;
await startRedfishBoard(
  '0.0.0.0',
  443,
  { isOn: () => isOn, switchOff: () => void (isOn = false) },
  { certificatePem: readFileSync(CERTIFICATE, 'utf8'), keyPem: readFileSync(KEY, 'utf8') },
);
