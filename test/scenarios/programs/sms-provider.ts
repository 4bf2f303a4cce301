/**
 * An SMS provider that speaks SMPP. It prints one JSON line when a bind begins, when a bind ends, and for each message.
 * A phone that gets the text `Reply WORDS` sends those words back.
 *
 * usage: node sms-provider.js <address> <port> <milliseconds that an answer takes>
 */
import { createServer } from 'node:net';
import { Session, STATUS } from '#libs/smpp';

const [address = '127.0.0.1', port = '2775', delayMs = '0'] = process.argv.slice(2);
let binds = 0;
let messages = 0;

const say = (line: object): void => void process.stdout.write(`${JSON.stringify({ at: Date.now(), ...line })}\n`);

createServer((socket) => {
  binds += 1;
  const bind = binds;
  const session = new Session(socket, {
    onRequest: (request, own) => {
      if (request.command === 'bind_transceiver') {
        say({ bind, event: 'bound', from: socket.remoteAddress });
        own.respond(request, { body: { systemId: 'provider' } });
      } else if (request.command === 'submit_sm') {
        messages += 1;
        const messageId = String(messages);
        const { source, destination, shortMessage } = request.body;
        const text = Buffer.from(shortMessage).toString('latin1');
        say({ bind, event: 'message', text });
        const [, words] = /^Reply (.+)/.exec(text) ?? [];
        if (words !== undefined)
          void own.request('deliver_sm', {
            source: destination,
            destination: source,
            shortMessage: Buffer.from(words),
          });
        setTimeout(() => own.respond(request, { body: { messageId } }), Number(delayMs));
      } else if (request.command !== 'outbind' && request.command !== 'alert_notification') {
        own.respond(request, { status: STATUS.invalidCommand });
      }
    },
  });
  void session.closed.then((reason) => say({ bind, event: 'ended', reason }));
}).listen(Number(port), address, () => say({ event: 'listening' }));
