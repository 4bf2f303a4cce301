/**
 * The management board of a machine. Prints `ready`, and `off` on a power-off request; the machine counts as off while the file exists.
 *
 * usage: node board.js <address> <port> <file>
 */
import { existsSync } from 'node:fs';
import { startRedfishBoard } from '../../shared/servers/redfish-board.js';

const [address = '', port = '', file = ''] = process.argv.slice(2);
await startRedfishBoard(address, Number(port), { isOn: () => !existsSync(file), switchOff: () => console.log('off') });
console.log('ready');
