import { CLIENT } from '../support/machines.js';
import { sendMail } from '../../shared/clients/mail-traffic.js';
import { eventually, expect, PATIENCE_MS } from '../../../lab/src/checks/expect.js';
import type { Scenario } from '../support/scenario.js';
import type { HostingCluster } from '../sites/hosting-cluster.js';
import { addSiteWithMailbox, askImap, MAIL, provideMailService } from './mail-setup.js';

const GUESSES = 10;

export const mailAbuse: Scenario<HostingCluster> = {
  name: 'mail-abuse',
  about: 'the mail service refuses relaying, forged senders and guessed passwords, and still serves its customers',
  run: async (cluster, measure) => {
    await provideMailService(cluster);
    const [honest, hostile] = [
      await addSiteWithMailbox(cluster, 'honest'),
      await addSiteWithMailbox(cluster, 'hostile'),
    ];
    const loggedIn = ['-p', '587', '-tls', '-a', 'PLAIN', '-au', hostile, '-ap', MAIL.password, '-t', honest];
    const attempts = [
      ['an honest message', [...loggedIn, '-f', hostile], /250 2\.0\.0 Ok: queued/],
      ['relaying', ['-f', honest, '-t', 'victim@elsewhere.example'], /554 5\.7\.1 .*Relay access denied/],
      ['a forged envelope', [...loggedIn, '-f', honest], /553 5\.7\.1/],
      ['a forged header', [...loggedIn, '-f', hostile, '--h-From', honest], /domain of another site/],
    ] as const;
    for (const [what, options, answer] of attempts) {
      const dialogue = await sendMail(cluster.nodes.machine(CLIENT), MAIL.address, ...options);
      expect(answer.test(dialogue), `${what}: ${dialogue}`);
    }

    const guess = (number: number): Promise<string> => askImap(cluster, honest, '', '-u', `${honest}:guess-${number}`);
    await Promise.all(Array.from({ length: GUESSES }, (_, number) => guess(number)));
    await eventually('the right password to be refused, too', PATIENCE_MS, async () =>
      (await askImap(cluster, honest, '')).includes('Login denied'),
    );
    expect((await askImap(cluster, hostile, '')).includes('INBOX'), 'another mailbox is blocked, too');
    measure(`after ${GUESSES} wrong passwords, the client cannot log in to that mailbox any more`);
    const blocks = await cluster.cli('mail', 'blocks');
    expect(blocks.includes(honest), blocks);
    await cluster.cli('mail', 'unblock', CLIENT.ipv4);
    await eventually('the login to work again', PATIENCE_MS, async () =>
      (await askImap(cluster, honest, '')).includes('INBOX'),
    );
    const report = await cluster.cli('sites', 'verify', 'honest');
    expect(report.includes('was signed and delivered'), report);
    const trace = await cluster.cli('mail', 'trace', 'victim@elsewhere.example');
    expect(trace.includes('Relay access denied'), trace);
  },
};
