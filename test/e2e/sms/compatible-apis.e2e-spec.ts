import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { freePort } from '#libs/testing';
import { Kannel } from '../../shared/servers/kannel.js';
import { Capture } from './harness/capture.js';
import { Provider } from './harness/provider.js';
import { readSubmissions } from './harness/raw-message.js';
import { type SingleGateway, startSingleGateway } from './harness/single-gateway.js';
import { linkTo, PASSWORD } from './harness/sms-cluster.js';
import { WebRecorder } from './harness/web-recorder.js';

const LOGIN = `username=shop&password=${PASSWORD}`;
const BASIC = 'from=Shop&to=%2B447700900123';

const newSide = (name: string) => ({ name, url: '', provider: new Provider(), capture: new Capture() });
type Side = ReturnType<typeof newSide>;
const [ours, theirs] = [newSide('ours'), newSide('theirs')];
const application = new WebRecorder();
let gateway: SingleGateway;
let kannel: Kannel;

async function request(url: string, init?: RequestInit): Promise<{ status: number; body: string }> {
  const answer = await fetch(url, init);
  return { status: answer.status, body: await answer.text() };
}

/** Returns the answer, and what the phones get. */
async function send({ capture }: Side, url: string, count: number, init?: RequestInit) {
  capture.pdus.length = 0;
  const answer = await request(url, init);
  await expect.poll(() => readSubmissions(capture.pdus), { message: answer.body }).toHaveLength(count);
  const sent = readSubmissions(capture.pdus).map(
    ({ source, destination, content, dataCoding, protocolId, serviceType, esmClass }) => ({
      source,
      destination,
      dataCoding,
      protocolId,
      serviceType,
      hasHeader: (esmClass & 0x40) !== 0,
      // The reference of a long text is arbitrary.
      content: content.replace(/^050003../, '05000300'),
    }),
  );
  return { ...answer, sent: sent.sort((one, other) => one.destination.localeCompare(other.destination)) };
}

async function expectSame(trial: (side: Side) => Promise<unknown>): Promise<void> {
  const [expected, actual] = await Promise.all([theirs, ours].map(trial));
  expect(actual).toEqual(expected);
}

beforeAll(async () => {
  const open = async ({ provider, capture }: Side) => capture.before((await provider.start()).port);
  const httpPort = await freePort();
  gateway = await startSingleGateway(
    [linkTo(ours.provider.transport(10, { port: await open(ours) }), { name: 'provider' })],
    {
      compatibleApis: ['kannel', 'ozeki', 'sendquick'],
      networks: ['127.0.0.1/32'],
      callbackHosts: [(await application.start()).host],
      httpPort,
    },
  );
  kannel = await Kannel.start(await open(theirs));
  [ours.url, theirs.url] = [`http://127.0.0.1:${httpPort}/cgi-bin/sendsms?${LOGIN}`, kannel.url];
  for (const side of [ours, theirs]) {
    await vi.waitFor(() => expect(side.provider.binds).toBe(1), 30_000);
    await request(`${side.url}&${BASIC}&text=Ready`);
    await vi.waitFor(() => expect(side.provider.sent).toHaveLength(1), 30_000);
  }
});
afterAll(async () => {
  await Promise.all([gateway.stop(), kannel.stop()]);
  application.stop();
  for (const { provider, capture } of [ours, theirs]) {
    capture.stop();
    await provider.stop();
  }
});

describe("a gateway and Debian's Kannel", () => {
  it.each([
    ['a text', `${BASIC}&text=Hello+1%2B1`, 1],
    ['UTF-8', `${BASIC}&text=${encodeURIComponent('Grüße: 5 € @ {shop}\n_')}`, 1],
    ['Latin-1', `${BASIC}&charset=ISO-8859-1&text=Gr%FC%DFe`, 1],
    ['Windows-1252', `${BASIC}&charset=windows-1252&text=5+%80`, 1],
    ['UCS-2 from UTF-8', `${BASIC}&coding=2&charset=utf8&text=${encodeURIComponent('Да 😀')}`, 1],
    ['UCS-2 as octets', `${BASIC}&coding=2&text=%04%14%04%30`, 1],
    ['a long text', `${BASIC}&text=${'a'.repeat(200)}`, 2],
    ['flash', `${BASIC}&mclass=0&text=Hello`, 1],
    ['a class in the other coding group', `${BASIC}&mclass=1&alt-dcs=1&text=Hello`, 1],
    ['binary data with a port', `${BASIC}&udh=%06%05%04%0B%84%23%F0&text=%01%06%FF`, 1],
    ['further fields', `${BASIC}&pid=64&binfo=OTP&smsc=provider&priority=1&validity=5&account=a&text=Hello`, 1],
    ['several recipients', `${BASIC}+%2B447700900124&text=Hello`, 2],
    ['plus signs that are not encoded', 'from=Shop&to=+447700900123++4915112345678&text=Hello', 2],
    ['a foreign number without a plus sign', 'from=Shop&to=4915112345678&text=Hello', 1],
    ['no recipient', 'from=Shop&text=Hello', 0],
    ['a wrong coding', `${BASIC}&coding=7&text=Hello`, 0],
    ['a wrong class', `${BASIC}&mclass=9&text=Hello`, 0],
    ['a wrong header', `${BASIC}&udh=%09%01&text=Hello`, 0],
  ])('answer and send the same for %s', (_name, query, count) =>
    expectSame((side) => send(side, `${side.url}&${query}`, count)),
  );

  it('refuse a wrong password in the same way', () =>
    expectSame((side) => request(`${side.url}x&${BASIC}&text=Hello`)));

  it('accept the same POST with headers', () =>
    expectSame((side) => {
      const { origin, pathname, searchParams } = new URL(`${side.url}&${BASIC}`);
      const headers = new Headers(
        [...searchParams].map(([name, value]): [string, string] => [`X-Kannel-${name}`, value]),
      );
      headers.set('content-type', 'text/plain; charset=utf-8');
      return send(side, origin + pathname, 1, { method: 'POST', headers, body: 'Grüße' });
    }));

  it.each([
    ['DELIVRD', 31, 2],
    ['DELIVRD', 1, 1],
    ['UNDELIV', 3, 1],
    ['REJECTD', 19, 1],
    ['EXPIRED', 19, 1],
    ['a refusal', 31, 1],
  ])('make the same callbacks for %s with the mask %i', (state, mask, count) =>
    expectSame(async (side) => {
      const [path, id] = [`/${side.name}/${mask}/${state.at(0)}`, `${state.at(0)?.toLowerCase()}x${mask}`];
      side.provider.answers = (_message, pdu, session) => {
        side.provider.answers = () => side.provider.newId();
        if (state !== 'a refusal') return id;
        session.send(pdu.response({ command_status: 0x0b }));
        return null;
      };
      const url = encodeURIComponent(`${application.url}${path}?type=%d&p=%p&P=%P&link=%i&id=%F&own=a%20b`);
      await send(side, `${side.url}&${BASIC}&text=Hello&dlr-mask=${mask}&dlr-url=${url}`, 1);
      if (state !== 'a refusal')
        side.provider.receipt(await vi.waitUntil(() => side.provider.sent.find((one) => one.id === id), 30_000), state);
      await expect.poll(() => application.queriesTo(path), { message: path }).toHaveLength(count);
      return new Set(application.queriesTo(path));
    }),
  );
});

describe("Ozeki's API", () => {
  const url = (query: string): string => `${gateway.url}/api?action=sendmessage&${LOGIN}&${query}`;

  it('sends to national numbers, and reports each change', async () => {
    const report = encodeURIComponent(`${application.url}/ozeki?id=$messageid&status=$reporttype`);
    const { body, sent } = await send(
      ours,
      url(`recipient=07700900123&messageType=SMS:TEXT:CLASS0&messageData=Hi&reporturl=${report}`),
      1,
    );
    expect(sent).toMatchObject([{ destination: '447700900123', dataCoding: 0x10, content: '4869' }]);
    expect(body).toContain(
      '<data><acceptreport><statuscode>0</statuscode><statusmessage>Message accepted for delivery<',
    );
    const id = /<messageid>(\w+)</.exec(body)?.[1];
    await expect.poll(() => application.queriesTo('/ozeki')).toEqual([{ id, status: 'deliveredtonetwork' }]);
    for (const last of ours.provider.sent.slice(-1)) ours.provider.receipt(last);
    await expect.poll(() => application.queriesTo('/ozeki').at(1)).toEqual({ id, status: 'deliveredtohandset' });
  });

  it('accepts several messages in a form, and escapes what it repeats', async () => {
    const body = new URLSearchParams(
      'messagecount=2&recipient0=07700900123&messagedata0=A&recipient1=<b>&messagedata1=B',
    );
    const answer = await send(ours, url(''), 1, { method: 'POST', body });
    expect(answer.body).toMatch(/<statuscode>0<.*<statuscode>1</);
    expect(answer.body).not.toContain('<b>');
  });

  it('reports a wrong login in the requested format', async () => {
    const { body } = await request(`${gateway.url}/api?action=sendmessage&${LOGIN}x&responseformat=urlencoded`);
    expect(new URLSearchParams(body).get('errorcode')).toBe('1157');
  });
});

describe("sendQuick's API", () => {
  it('finds the account by the address of the client', async () => {
    const url = `${gateway.url}/cmd/system/api/sendsms.cgi?tar_mode=utf8&tar_msg=%D0%94&tar_num=`;
    const { body, sent } = await send(ours, `${url}447700900123`, 1);
    expect(body).toMatch(/^Queued: \w+$/);
    expect(sent).toMatchObject([{ dataCoding: 8, content: '0414' }]);
    expect((await request(`${url}nobody`)).body).toMatch(/^ERROR;.+/);
  });
});

describe('all of these APIs', () => {
  it('refuse a callback to a host that the account does not allow', async () => {
    const other = await new WebRecorder().start();
    for (const url of [other.url, `http://${application.host}@${other.host}/`, `ftp://${application.host}/`])
      expect(
        await request(`${ours.url}&${BASIC}&text=Hello&dlr-mask=8&dlr-url=${encodeURIComponent(url)}`),
      ).toMatchObject({ status: 403 });
    other.stop();
  });

  it('never repeat a password', async () => {
    for (const path of ['/send', '/cgi-bin/sendsms/', '/%zz', '/messages', '/api'])
      for (const method of ['GET', 'PUT'])
        expect((await request(`${gateway.url}${path}?${LOGIN}`, { method })).body).not.toContain(PASSWORD);
  });

  it('are off unless the account enables them', async () => {
    const { cluster, url } = gateway;
    await cluster.configure({ accounts: cluster.section.accounts.map((one) => ({ ...one, compatibleApis: [] })) });
    await expect
      .poll(() => request(ours.url))
      .toEqual({ status: 403, body: 'The kannel API is not enabled for the account shop.' });
    expect((await request(`${url}/api?${LOGIN}`)).body).toContain('not enabled');
    expect((await request(`${url}/cmd/system/api/sendsms.cgi`)).body).toMatch(/^ERROR;No account/);
  });
});
