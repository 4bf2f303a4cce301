import { describe, expect, it } from 'vitest';
import { parseAnswers, readWishes } from './answers.js';

const file = 'CLUSTER_NAME=hosting\nTOPOLOGY=two-nic\nQUORUM_IP=10.77.0.1\nDIRECTORATE_API_PORT=8443\n';

describe(parseAnswers.name, () => {
  it('separates setup answers from settings', () => {
    const { settings, ...answers } = parseAnswers(file, 'answers');
    expect(answers).toEqual({ name: 'hosting', topology: 'two-nic', quorumIp: '10.77.0.1' });
    expect([...settings]).toEqual([['DIRECTORATE_API_PORT', '8443']]);
  });

  it('reports an unknown setting by name', () => {
    expect(() => parseAnswers('DIRECTORATE_API_PROT=1', 'answers')).toThrow(
      'DIRECTORATE_API_PROT is not a known setting',
    );
  });
});

describe(readWishes.name, () => {
  const read = (...args: string[]) => readWishes(args, () => Promise.resolve(file));

  it('lets flags override the file', async () => {
    const url = 'postgres://db.example/directorate';
    const wishes = await read('--from', 'answers', '--name', 'other', '--database-url', url, '--yes');
    expect(wishes).toMatchObject({ name: 'other', topology: 'two-nic', yes: true, start: true, check: false });
    expect(wishes.settings.get('DATABASE_URL')).toBe(url);
  });

  it('leaves unspecified answers undefined', async () => {
    expect(await read()).toMatchObject({ name: undefined, quorumIp: undefined, settings: new Map() });
  });

  it.each([
    ['--hosting', null],
    ['--hosting --yes', null],
    ['--hosting 2001:DB8::80 --yes', '2001:db8::80'],
    ['--hosting=192.0.2.80', '192.0.2.80'],
  ])('reads %s', async (line, address) => {
    expect((await read(...line.split(' '))).hosting).toMatchObject({ address });
  });

  it.each([
    ['--acme letsencrypt', '--acme needs --hosting'],
    ['--hosting 127.0.0.1', 'loopback'],
    ['--hosting --acme http://ca.example', 'https URL'],
    ['--hosting --acme letsencrypt --acme-roots answers', 'no certificate'],
  ])('refuses %s', async (line, message) => {
    await expect(read(...line.split(' '))).rejects.toThrow(message);
  });

  it('refuses unknown flags', async () => {
    await expect(read('--nmae', 'x')).rejects.toThrow(TypeError);
  });
});
