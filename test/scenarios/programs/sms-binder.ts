/**
 * Binds to SMS gateways several times, sends one message on each bind, and stays bound.
 *
 * usage: node sms-binder.js <address> <account> <password> <binds> <text>
 */
import { connect } from 'node:net';
import { SMS_PORTS } from '#libs/contracts';
import { Session } from '#libs/smpp';

const [address = '', systemId = '', password = '', binds = '1', text = ''] = process.argv.slice(2);

for (let count = 0; count < Number(binds); count += 1) {
  const session = new Session(connect(SMS_PORTS.smpp, address));
  const bound = await session.request('bind_transmitter', { systemId, password, interfaceVersion: 0x34 });
  const { status } = await session.request('submit_sm', {
    source: { ton: 5, npi: 0, address: 'Shop' },
    destination: { ton: 1, npi: 1, address: '447700900123' },
    shortMessage: Buffer.from(text),
  });
  if (status !== 0) throw new Error(`bind: status ${bound.status}, submit_sm: status ${status}`);
}
