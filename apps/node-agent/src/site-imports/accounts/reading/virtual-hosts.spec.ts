import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { domainName } from '#libs/contracts';
import { readOwner, selectLinkableHomes } from './account-settings.js';
import { readCpanelHosts, readNamedHost } from './virtual-hosts.js';

const host = (name: string, aliases: string, rest = '') =>
  `---\ndocumentroot: /home/acme/public_html\nserveralias: ${aliases}\nservername: ${name}\n${rest}`;
const domainsOf = (files: Record<string, string>) =>
  readCpanelHosts(new Map(Object.entries(files))).map(({ domains }) => domains);

describe(readCpanelHosts.name, () => {
  it("keeps parked domains and wildcards, and drops cPanel's own names", () => {
    expect(
      domainsOf({
        'userdata/_wildcard_.acme.example': host('"*.acme.example"', "''"),
        'userdata/acme.example': host(
          'acme.example',
          'mail.acme.example Parked.example www.parked.example mail.other.example',
        ),
        'userdata/acme.example_SSL': host('acme.example', ''),
        'userdata/mail.acme.example': host('mail.acme.example', 'www.mail.acme.example'),
        'userdata/main': '---\naddon_domains: {}\n\nmain_domain: acme.example\n',
      }),
    ).toEqual([['acme.example', 'parked.example', 'mail.other.example'], ['*.acme.example'], ['mail.acme.example']]);
  });

  it.each([
    ['phpversion: ea-php74', '7.4'],
    ["phpversion: 'alt-php81'", '8.1'],
    ['phpversion: inherit', null],
    ['', null],
  ])('reads %j as the version %s', (line, version) => {
    expect(readCpanelHosts(new Map([['userdata/a.example', host('a.example', '', line)]]))[0]?.phpVersion).toBe(
      version,
    );
  });
});

it('reads only valid domains from damaged settings', async () => {
  const piece = fc.oneof(
    fc.string({ unit: 'binary' }),
    fc.domain(),
    fc.constantFrom('\nservername: ', '\nserveralias: ', '\nServerAlias ', '\ndocumentroot: /x', ' '),
  );
  const isValid = fc.property(fc.array(piece), (pieces) => {
    const text = pieces.join('');
    const named = readNamedHost('a.example', '/x', text, ['blog']).map(({ domains }) => domains);
    for (const domain of [...domainsOf({ 'userdata/main': text }), ...named].flat())
      expect(domainName.safeParse(domain).error).toBeUndefined();
  });
  await fc.assert(isValid, { seed: 20_270_102, numRuns: 300 });
});

it("lets no former home take the place of a sandbox's own directories", () => {
  const { homes } = readOwner(
    new Map([
      ['cp/acme', ''],
      ['homedir_paths', '/home1/acme/\n/etc\n/usr/lib\n/home1/acme/x\n/home/../etc\n/chroot/home/acme'],
    ]),
  );
  expect(selectLinkableHomes(homes)).toEqual(['/home1/acme', '/chroot/home/acme']);
});
