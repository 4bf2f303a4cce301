import { describe, expect, it } from 'vitest';
import { readKeepalived } from './keepalived/read-keepalived.js';
import { readLdirectord } from './ldirectord/read-ldirectord.js';

const importLdirectord = (...lines: string[]) =>
  readLdirectord(['virtual=192.0.2.80:80', 'real=192.0.2.21:80 gate', ...lines].join('\n\t'));
const importUrl = (...lines: string[]) =>
  readKeepalived(
    `virtual_server 192.0.2.80 80 {\nlvs_method DR\nreal_server 192.0.2.21 80 {\nHTTP_GET {\nurl {\n${lines.join('\n')}\n}\n}\n}\n}\n`,
  );

describe('a value that was read in the wrong encoding', () => {
  it.each([
    ['service=mysql', 'login="lvs"', 'passwd="gr\uFFFDn"'],
    ['service=ldap', 'request="ou=B\uFFFDro"'],
    ['service=simpletcp', 'request="gr\uFFFDn"'],
    ['service=http', 'receive="gr\uFFFDn"'],
    ['service=http', 'request="gr\uFFFDn.html"'],
    ['checktype=external', 'checkcommand="/usr/local/bin/pr\uFFFDfe"'],
  ])('is named as the cause in ldirectord.cf: %s %s', (...lines) => {
    const [service] = importLdirectord(...lines).services;
    expect(service?.health.checks).toEqual([]);
    expect(service?.remarks.join()).toContain('wrong encoding');
  });

  it.each(['path /gr\uFFFDn', 'regex gr\uFFFDn'])('is named as the cause in keepalived.conf: %s', (line) => {
    const { services, notTaken } = importUrl(line);
    expect(JSON.stringify(services)).not.toContain('\uFFFD');
    expect(notTaken.map(({ why }) => why)).toEqual([expect.stringContaining('wrong encoding')]);
  });
});

it('percent-encodes the letters of a path that are not ASCII', () => {
  for (const { services } of [importUrl('path /grün%20'), importLdirectord('service=http', 'request="grün%20"')])
    expect(services[0]?.health.checks).toMatchObject([{ target: '/gr%C3%BCn%20' }]);
});
