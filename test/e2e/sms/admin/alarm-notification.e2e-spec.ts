import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { SMTPServer } from 'smtp-server';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { createCa, issueServerCertificate } from '#libs/pki';
import { AlarmNotifier } from '../../../../apps/manager/src/monitoring/notification/notifier.js';
import { Transactor } from '../../../../apps/manager/src/platform/database/transactor.js';
import { AlarmsService } from '../../../../apps/manager/src/records/alarms/alarms.service.js';
import { problemOf } from '../../harness/api-client.js';
import { MailServer } from '../../harness/mail-server.js';
import { TestCluster } from '../../harness/cluster.js';

const NODE = '01J9Z3N8Q4W7Y2T5R6V0X1B3CA';

let cluster: TestCluster;
let mail: { host: string; port: number; from: string };
const server = new MailServer();
const { mails } = server;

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
  mail = await server.listen();
  cluster = await TestCluster.startWithNodes([{ id: NODE, name: 'sms-1', role: 'sms', address: '10.77.0.51' }]);
  // The tests run the notification rounds themselves. An automatic round at the same time would send a mail twice.
  await cluster.manager.app.get(AlarmNotifier, { strict: false }).onApplicationShutdown();
});
afterAll(async () => {
  await cluster.stop();
  await server.close();
});

describe('alarm notifications', () => {
  it('need a mail server for e-mail, and valid phone numbers', async () => {
    const refused = await cluster.admin.patch('/alarms/notification', { spec: { emails: ['a@shop.example'] } });
    expect(problemOf(refused).errors).toMatchObject([{ pointer: '/spec/mail' }]);
    const wrong = await cluster.admin.patch('/alarms/notification', { spec: { phones: ['0170 1'] } });
    expect(problemOf(wrong).errors).toMatchObject([{ pointer: '/spec/phones/0' }]);
  });

  it('are sent once by SMS and e-mail, and only for alarms that are severe enough', async () => {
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
      revision: 1,
      spec: { enabled: true, phones: ['447700900123'], mail },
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
    expect(mails[0]).toMatch(/What to do: Look\.[^]*https:\/\/\S+:\d+\/panel\/alarms/);
  });

  it('are retried when the mail server rejects them', async () => {
    server.isClosed = true;
    await cluster.database.rows(`UPDATE alarm SET cleared_at = now(), created_at = created_at - interval '1 hour'`);
    await raise('sms-1 is down again', 'error');
    await notify();
    expect(mails).toHaveLength(1);
    server.isClosed = false;
    await cluster.database.rows('UPDATE alarm_notice SET due_at = now()');
    await notify();
    expect(mails).toHaveLength(2);
    expect(await cluster.database.rows('SELECT id FROM alarm_notice')).toEqual([]);
  });

  it('report a flapping alarm once, and its end', async () => {
    const spec = { panelUrl: 'https://panel.shop.example/panel/nodes' };
    expect((await cluster.admin.patch('/alarms/notification', { spec })).status).toBe(200);
    await cluster.database.rows('DELETE FROM alarm');
    mails.length = 0;
    for (let count = 0; count < 6; count++) {
      await raise('web is down', 'error');
      await notify();
      await cluster.database.rows(
        `UPDATE alarm SET cleared_at = now() WHERE message = 'web is down' AND cleared_at IS NULL`,
      );
      await notify();
    }
    await cluster.database.rows(`UPDATE alarm SET cleared_at = cleared_at - interval '11 minutes'`);
    await notify();
    await notify();
    const subjects = mails.map((text) => /^Subject: main: (.*)web is down$/m.exec(text)?.[1]);
    expect(subjects).toEqual(['', 'Resolved: ', '', 'Resolved: ', 'Flapping: ', 'Resolved: ']);
    expect(mails[0]).toContain('https://panel.shop.example/panel/alarms');
  });

  it('can be tested, and the test reports its result', async () => {
    expect((await cluster.admin.post('/alarms/notification/test', {})).body).toMatchObject({
      items: [
        { to: '+447700900123', ok: true },
        { to: 'a@shop.example', ok: true, detail: 'The mail server accepted the message.' },
      ],
    });
    expect(mails.at(-1)).toContain('this is a test');
  });

  it('log in to the mail server over verified TLS, and show the password to nobody', async () => {
    const now = new Date();
    const ca = await createCa({ clusterId: 'mail', now, years: 1 });
    const names = { dnsNames: ['mail.example'], ipAddresses: ['127.0.0.1'] } as const;
    const { keyPem, certificatePem } = await issueServerCertificate({ ...ca, ...names, now, days: 1 });
    const logins: string[] = [];
    const provider = new SMTPServer({
      key: keyPem,
      cert: certificatePem,
      disableReverseLookup: true,
      onAuth({ username, password }, _session, done) {
        logins.push(`${username} ${password}`);
        done(null, { user: username });
      },
    });
    onTestFinished(() => new Promise<void>((resolve) => provider.close(resolve)));
    const listener = provider.listen(0, '127.0.0.1');
    await once(listener, 'listening');
    const { port } = listener.address() as AddressInfo;
    const spec = { mail: { ...mail, port, tls: 'starttls', ca: ca.caPem, userName: 'alarms', password: 'pa55word' } };
    const saved = await cluster.admin.patch('/alarms/notification', { spec });
    expect(saved.body).toMatchObject({ spec: { mail: { tls: 'starttls', userName: 'alarms' } } });
    const tried = await cluster.admin.post('/alarms/notification/test?way=mail', {});
    expect([tried.body, logins]).toMatchObject([{ items: [{ ok: true }] }, ['alarms pa55word']]);
    const stored = await cluster.database.rows('SELECT * FROM alarm_notification');
    const audit = await cluster.admin.get('/audit');
    expect(JSON.stringify([saved.body, stored, audit.body])).not.toContain('pa55word');
  });
});
