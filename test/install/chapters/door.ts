import { eventually, expect } from '../../../lab/src/checks/expect.js';
import type { Chapter } from '../../../lab/src/install/installation.js';
import { block, command } from '../manual.js';

const RENEWAL_HOOK = block('#!/bin/sh\ndirectorate manager set-certificate');
const ASK_BY_INTERNAL_NAME = block('name=manager.');
const USE = command('directorate manager set-certificate fullchain.pem --key privkey.pem');
const DROP = command('directorate manager remove-certificate');
const REQUIRE_TLS = command('directorate manager update --min-tls 1.3');
const CHECK = command('directorate manager check');
const DIAGNOSE = command('directorate manager diagnose FILE');
const RESTART = command('directorate manager restart');

const PANEL = 'manager.example';
const HOOK = '/etc/letsencrypt/renewal-hooks/deploy/directorate';
const LINEAGE = `/etc/letsencrypt/live/${PANEL}`;
const MAKE_CERTIFICATE = `openssl req -x509 -newkey rsa:2048 -nodes -days 90 -subj /CN=${PANEL} -addext subjectAltName=DNS:${PANEL} -keyout privkey.pem -out fullchain.pem`;

export const door: Chapter = {
  name: 'door',
  about: 'the panel gets a certificate of its own, as Certbot would bring it, and the manager is checked and restarted',
  async run({ manager }) {
    const issuer = (): Promise<string> =>
      manager.run(`openssl s_client -connect ${PANEL}:7443 -servername ${PANEL} </dev/null 2>/dev/null | grep ^issuer`);
    await manager.run('apt install curl openssl');
    await manager.run(`echo ${manager.address} ${PANEL} >>/etc/hosts; mkdir -p ${LINEAGE} $(dirname ${HOOK})`);
    await manager.run(`cd ${LINEAGE}; ${MAKE_CERTIFICATE}`);
    await manager.run(`cat >${HOOK}; chmod +x ${HOOK}`, { stdin: `${RENEWAL_HOOK.join('\n')}\n` });
    await manager.run(`RENEWED_LINEAGE=${LINEAGE} ${HOOK}`);
    await eventually('the panel shows the new certificate', 30_000, async () => (await issuer()).includes(PANEL));
    const health = await manager.run(`cd /var/lib/directorate/pki; ${ASK_BY_INTERNAL_NAME.join('\n')}`);
    expect(health.includes('{'), `a script that trusts only ca.pem gets no answer: ${health}`);
    await manager.run(DROP());
    await eventually('the panel shows the former one', 30_000, async () => !(await issuer()).includes(PANEL));
    await manager.run(`cd ${LINEAGE}; ${USE()}`);
    await manager.run(REQUIRE_TLS());
    await manager.run(CHECK());
    await manager.run(DIAGNOSE({ FILE: 'manager.txt' }));
    await manager.run(RESTART());
    await eventually('the manager serves again', 60_000, () => manager.run('directorate health'));
  },
};
