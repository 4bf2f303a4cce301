import type { HealthCheckOf } from '#libs/contracts';
import { Conversation } from '../wire/conversation.js';
import type { ProbeRun } from '../probe-run.js';
import { command, greeting, readReply, type Reply } from '../wire/reply-codes.js';

/** Sends EHLO and QUIT, with STARTTLS if configured; RFC 5321, RFC 3207. */
export async function probeSmtp(check: HealthCheckOf<'smtp'>, run: ProbeRun): Promise<string> {
  const stream = await Conversation.open(run, check.security === 'implicit' ? check.tls : null);
  await greeting(stream, run, 220);
  let hello = await sendHello(stream, run, check.helloName);
  if (check.security === 'starttls') {
    if (!/^STARTTLS\b/im.test(hello.text)) run.fail(`${run.where} does not offer STARTTLS`);
    await command(stream, run, 'STARTTLS', [220]);
    await stream.startTls(check.tls);
    hello = await sendHello(stream, run, check.helloName);
  }
  run.answer = String(hello.code);
  return stream.quit('QUIT', `${run.where} answered ${hello.code} to EHLO`);
}

/** EHLO, or HELO for a server that does not know EHLO. */
async function sendHello(stream: Conversation, run: ProbeRun, name: string): Promise<Reply> {
  stream.send(`EHLO ${name}\r\n`);
  run.step('EHLO');
  const reply = await readReply(stream, run, 'EHLO');
  if (reply.code === 250) return reply;
  if (reply.code !== 500 && reply.code !== 502) return run.wrong('EHLO', `${reply.code} ${reply.text}`);
  return command(stream, run, `HELO ${name}`, [250], 'HELO');
}
