import { once } from 'node:events';
import { type AddressInfo, createServer, type Server } from 'node:net';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { AlarmNotifier } from '../../../apps/manager/src/monitoring/notification/notifier.js';
import { Transactor } from '../../../apps/manager/src/platform/database/transactor.js';
import { AlarmsService } from '../../../apps/manager/src/records/alarms/alarms.service.js';
import { problemOf } from '../harness/api-client.js';
import { SmallCluster } from '../harness/small-cluster.js';

const NODE = '01J9Z3N8Q4W7Y2T5R6V0X1B3CA';

let cluster: SmallCluster;
let server: Server;
let mail: { host: string; port: number; from: string };
/** What the mail server has taken. */
const mails: string[] = [];
let isClosed = false;

/** As much of SMTP (RFC 5321) as a mail needs. */
function talk(line: string, text: string[] | null): { answer: string | null; text: string[] | null } {
  if (text !== null && line === '.') {
    mails.push(text.join('\n'));
    return { answer: '250 taken', text: null };
  }
  if (text !== null) return { answer: null, text: [...text, line] };
  if (line === 'DATA') return { answer: '354 go on', text: [] };
  return { answer: line === 'QUIT' ? '221 bye' : isClosed ? '451 later' : '250 good', text: null };
}

const texts = async (): Promise<string[]> => {
  const { items } = (await cluster.admin.get('/sms/messages')).body as { items: { text: string }[] };
  return items.map(({ text }) => text);
};
const raise = async (message: string, severity: 'warning' | 'error'): Promise<void> => {
  const subject = { type: 'node', id: `${NODE}${severity}`, name: 'sms-1' } as const;
  await cluster.manager.app.get(Transactor, { strict: false }).run(async (tx) => {
    await cluster.manager.app
      .get(AlarmsService, { strict: false })
      .raise(tx, { code: 'node-state', severity, subject, message, hint: 'Look.' });
  });
};
const notify = (): Promise<void> => cluster.manager.app.get(AlarmNotifier, { strict: false }).work();

beforeAll(async () => {
  server = createServer((socket) => {
    let [rest, text]: [string, string[] | null] = ['', null];
    socket.write('220 mail.example\r\n');
    socket.on('error', () => undefined);
    socket.on('data', (bytes) => {
      const lines = `${rest}${bytes.toString()}`.split('\r\n');
      rest = lines.pop() ?? '';
      for (const line of lines) {
        const next = talk(line, text);
        text = next.text;
        if (next.answer !== null) socket.write(`${next.answer}\r\n`);
      }
    });
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  mail = { host: '127.0.0.1', port: (server.address() as AddressInfo).port, from: 'directorate@shop.example' };
  cluster = await SmallCluster.start([{ id: NODE, name: 'sms-1', role: 'sms', address: '10.77.0.51' }]);
  // The tests run its rounds; one of its own at the same time would send a mail twice.
  await cluster.manager.app.get(AlarmNotifier, { strict: false }).onApplicationShutdown();
});
afterAll(async () => {
  await cluster.stop();
  await new Promise((resolve) => server.close(resolve));
});

describe('notifications of alarms', () => {
  it('need a mail server for mails, and numbers that are numbers', async () => {
    const refused = await cluster.admin.patch('/alarms/notification', { spec: { emails: ['a@shop.example'] } });
    expect(problemOf(refused).errors).toMatchObject([{ pointer: '/spec/mail' }]);
    const wrong = await cluster.admin.patch('/alarms/notification', { spec: { phones: ['0170 1'] } });
    expect(problemOf(wrong).errors).toMatchObject([{ pointer: '/spec/phones/0' }]);
  });

  it('go by SMS and mail, once, and only for what is bad enough', async () => {
    await raise('too old', 'error');
    const spec = {
      enabled: true,
      emails: ['a@shop.example'],
      phones: ['+44 7700 900123'],
      leastSeverity: 'error',
      mail,
    };
    expect((await cluster.admin.patch('/alarms/notification', { spec })).status).toBe(200);
    expect((await cluster.admin.get('/alarms/notification')).body).toMatchObject({
      ...{ revision: 1, spec: { enabled: true, phones: ['447700900123'], mail } },
    });
    await raise('only a warning', 'warning');
    await notify();
    expect(await texts()).toEqual([]);
    await cluster.database.rows(`UPDATE alarm SET cleared_at = now()`);
    await raise('sms-1 is down', 'error');
    await notify();
    await notify();
    expect(await texts()).toEqual(['main: sms-1 is down']);
    expect(mails).toHaveLength(1);
    expect(mails[0]).toContain('Subject: main: sms-1 is down');
  });

  it('are tried again when the mail server does not take them', async () => {
    isClosed = true;
    await cluster.database.rows(`UPDATE alarm SET cleared_at = now()`);
    await raise('sms-1 is down again', 'error');
    await notify();
    expect(mails).toHaveLength(1);
    isClosed = false;
    await cluster.database.rows('UPDATE alarm_notice SET due_at = now()');
    await notify();
    expect(mails).toHaveLength(2);
    expect(await cluster.database.rows('SELECT id FROM alarm_notice')).toEqual([]);
  });

  it('can be tried, and say how that went', async () => {
    expect((await cluster.admin.post('/alarms/notification/test', {})).body).toMatchObject({
      items: [
        { to: '+447700900123', ok: true },
        { to: 'a@shop.example', ok: true, detail: 'The mail server took it.' },
      ],
    });
    expect(mails.at(-1)).toContain('this is a test');
  });
});
