import { fileURLToPath } from 'node:url';
import { SMS_PORTS } from '#libs/contracts';
import { SWITCH_ADDRESS } from '../../../lab/src/install/machine.js';
import { outside } from '../cluster/cluster.js';
import { SMS } from '../cluster/layout.js';
import { fetchOnce } from './http.js';

const PROVIDER = fileURLToPath(new URL('../../scenarios/programs/sms-provider.js', import.meta.url));
const TIMEOUT_MS = 8000;

/** A bind, the end of a bind, or a message at the provider. */
export interface ProviderEvent {
  readonly event: string;
  readonly text?: string;
  readonly error?: string;
}

export async function startProvider(onEvent: (event: ProviderEvent) => void): Promise<void> {
  const onLine = (line: string, stream: string): void =>
    onEvent(stream === 'stdout' ? (JSON.parse(line) as ProviderEvent) : { event: 'error', error: line });
  await outside.spawn([process.execPath, PROVIDER, SWITCH_ADDRESS, String(SMS.providerPort)], { onLine });
}

/** Returns the id of the accepted message. The text is also its idempotency key. */
export async function sendSms(host: string, text: string, to = '+447700900123'): Promise<string> {
  const options = {
    host,
    port: SMS_PORTS.http,
    method: 'POST',
    path: '/messages',
    auth: `${SMS.account}:${SMS.password}`,
    headers: { 'content-type': 'application/json', 'idempotency-key': encodeURI(text) },
  };
  return (JSON.parse(await fetchOnce(options, TIMEOUT_MS, JSON.stringify({ to, text }))) as { id: string }).id;
}
