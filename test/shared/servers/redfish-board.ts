import { once } from 'node:events';
import { createServer, type Server } from 'node:https';
import { json } from 'node:stream/consumers';
import { createSelfSigned } from '#libs/pki';

export const BOARD_USER = { userName: 'fence', password: ' a "secret" = #1 ' };
const SYSTEM = '/redfish/v1/Systems/1';
const RESET = `${SYSTEM}/Actions/ComputerSystem.Reset`;

interface Power {
  isOn(): boolean;
  switchOff(): void;
}

/** A minimal Redfish management board (DMTF DSP0266) that can power off one machine. */
export async function startRedfishBoard(
  host: string,
  port: number,
  power: Power,
  certificate?: { readonly certificatePem: string; readonly keyPem: string },
): Promise<Server> {
  const { certificatePem: cert, keyPem: key } =
    certificate ??
    (await createSelfSigned({
      commonName: 'board',
      now: new Date(),
      days: 1,
    }));
  const logIn = `Basic ${Buffer.from(`${BOARD_USER.userName}:${BOARD_USER.password}`).toString('base64')}`;
  const server = createServer({ cert, key }, (request, response) => {
    const pages: Record<string, object> = {
      '/redfish/v1': { Systems: { '@odata.id': '/redfish/v1/Systems' } },
      '/redfish/v1/Systems': { Members: [{ '@odata.id': SYSTEM }] },
      [SYSTEM]: { PowerState: power.isOn() ? 'On' : 'Off', Actions: { '#ComputerSystem.Reset': { target: RESET } } },
    };
    if (request.headers.authorization !== logIn) response.writeHead(401).end('{}');
    else if (request.url === RESET) {
      void json(request).then((body) => {
        if ((body as { ResetType: string }).ResetType === 'ForceOff') power.switchOff();
        response.writeHead(204).end();
      });
    } else response.end(JSON.stringify(pages[request.url ?? ''] ?? {}));
  });
  await once(server.listen(port, host), 'listening');
  return server;
}
