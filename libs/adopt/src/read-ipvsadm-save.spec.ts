import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { planTable, renderStep } from '#libs/ipvs';
import { readIpvsadmSave, readTable } from './read-ipvsadm-save.js';
import { plainServices } from './service.arbitrary.js';

describe(readIpvsadmSave.name, () => {
  it('reads what was written', async () => {
    await fc.assert(
      fc.property(plainServices, (services) => {
        const steps = planTable(services, [], { owns: () => false });
        const text = steps.map((step) => renderStep(step).join(' ')).join('\n');
        const { services: read, notTaken } = readIpvsadmSave(text);
        expect(read.map(({ key, config, realServers }) => ({ key, config, realServers }))).toEqual(services);
        expect(notTaken).toEqual([]);
      }),
      { seed: 7 },
    );
  });

  it.each([
    [
      '-a -t 10.0.0.1:80 -r 10.0.0.2:80 -g -w 1',
      'ipvsadm-save, line 1, column 1: this line is neither a service nor a server',
    ],
    ['-A -t 10.0.0.1:80 -s rr\n  hello', 'ipvsadm-save, line 2, column 3: this line is neither'],
    ['-A -t nonsense -s rr', 'ipvsadm-save, line 1, column 1: nonsense is not a numeric address'],
    [
      '-A -t 10.0.0.1:80\n  -a -t 10.0.0.1:80 -r web1:http',
      'line 2, column 3: web1:http is not a numeric address and port',
    ],
  ])('rejects %j and gives its line number', (text, message) => {
    expect(() => readIpvsadmSave(text)).toThrow(message);
  });

  it('lists a service with a third-party scheduler as not imported', () => {
    const { services, notTaken } = readIpvsadmSave('# saved\n-A -t 10.0.0.1:80 -s homegrown\n-A -f 7 -s rr\n');
    expect(services.map(({ name }) => name)).toEqual(['mark-7']);
    expect(notTaken).toMatchObject([{ line: 2, text: '-A -t 10.0.0.1:80 -s homegrown' }]);
  });
});

describe('a hand-written table', () => {
  const read = (text: string): unknown[] =>
    readIpvsadmSave(text).services.map(({ key, config, realServers }) => [
      key.kind === 'address' ? `${key.address}:${key.port}` : key.mark,
      `${config.scheduler} ${config.persistence?.timeoutSeconds ?? '-'} ${config.persistence?.engine ?? '-'} ${config.onePacket}`,
      ...realServers.map(
        ({ address, port, config: one }) => `${address}:${port} ${one.forwardingMethod} ${one.weight}`,
      ),
    ]);

  it.each([
    [
      '-A -t 10.0.0.1:https -s rr\n-a -t 10.0.0.1:https -r 10.0.0.2:https -g -w 1',
      [['10.0.0.1:443', 'rr - - false', '10.0.0.2:443 direct-routing 1']],
    ],
    [
      '-A -t 10.0.0.1:80 -p\n-a -t 10.0.0.1:80 -r 10.0.0.2 -m',
      [['10.0.0.1:80', 'wlc 300 - false', '10.0.0.2:80 masquerading 1']],
    ],
    [
      '-A -u 10.0.0.1:5060 -s rr -p 90 pe sip ops\n-a -u 10.0.0.1:5060 -r 10.0.0.2:5060 -m -w 2',
      [['10.0.0.1:5060', 'rr 90 sip true', '10.0.0.2:5060 masquerading 2']],
    ],
    [
      'ipvsadm --add-service --tcp-service=10.0.0.1:80 -srr\n/sbin/ipvsadm -a -t 10.0.0.1:80 --real-server [fd00::2]:80 -i -w0',
      [['10.0.0.1:80', 'rr - - false', 'fd00::2:80 tunneling 0']],
    ],
    [
      '-A -f 7 -s rr\n-A -f 8 -s rr\n-a -f 7 -r 10.0.0.2:8080 -m\n-a -f 8 -r 10.0.0.2 -g',
      [
        [7, 'rr - - false', '10.0.0.2:8080 masquerading 1'],
        [8, 'rr - - false', '10.0.0.2:0 direct-routing 1'],
      ],
    ],
  ])('%j', (text, services) => {
    expect(read(text)).toEqual(services);
  });

  it('skips a server with an unknown forwarding method, and a service that has only such servers', () => {
    const rules = [
      '-C',
      '--set 900 120 300',
      '-A -t 10.0.0.1:80 -s rr',
      '-a -t 10.0.0.1:80 -r 10.0.0.2:80 (null) -w 100',
      '-A -t 10.0.0.1:81 -s rr',
      '-a -t 10.0.0.1:81 -r 10.0.0.2:81 (null) -w 1',
      '-a -t 10.0.0.1:81 -r 10.0.0.3:81 -m',
    ];
    expect(read(rules.join('\n'))).toEqual([['10.0.0.1:81', 'rr - - false', '10.0.0.3:81 masquerading 1']]);
    expect(readIpvsadmSave(rules.join('\n')).notTaken.map(({ line, why }) => [line, why])).toEqual([
      [1, 'Directorate never flushes the IPVS table'],
      [2, 'Timeouts belong to the director, not to a service'],
      [3, 'None of its real servers can be imported'],
      [4, '(null) is not a known option of ipvsadm(8)'],
      [6, '(null) is not a known option of ipvsadm(8)'],
    ]);
  });
});

describe(readTable.name, () => {
  it('reads a table as a director reports it', () => {
    const table = readIpvsadmSave('-A -t 10.0.0.1:80 -s rr\n-A -u 10.0.0.1:80 -s rr\n').services;
    expect(readTable(table, 'director-1').services).toMatchObject([
      { name: 'tcp-10.0.0.1-80', source: { file: 'director-1', line: 1 } },
      { name: 'udp-10.0.0.1-80', source: { file: 'director-1', line: 2 } },
    ]);
  });
});
