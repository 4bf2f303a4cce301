import { get } from 'node:http';
import { SMS_CONFIGURATION_HEADER, SMS_PORTS } from '#libs/contracts';

/** Returns the SHA-256 of the configuration that is in force on this node's gateway, or null if it names none. */
export function askGatewayForConfiguration(signal: AbortSignal): Promise<string | null> {
  return new Promise((resolve, reject) => {
    get({ host: '127.0.0.1', port: SMS_PORTS.http, path: '/health', agent: false, signal }, (response) => {
      response.resume();
      resolve(response.headers[SMS_CONFIGURATION_HEADER]?.toString() ?? null);
    }).on('error', reject);
  });
}
