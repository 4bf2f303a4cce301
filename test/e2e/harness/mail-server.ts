import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';

/** A minimal SMTP server (RFC 5321) on loopback. */
export class MailServer {
  /** The mails that it has accepted. */
  readonly mails: string[] = [];
  isClosed = false;
  private readonly server = createServer((socket) => {
    let [rest, text]: [string, string[] | null] = ['', null];
    socket.write('220 mail.example\r\n');
    socket.on('error', () => undefined);
    socket.on('data', (bytes) => {
      const lines = `${rest}${bytes.toString()}`.split('\r\n');
      rest = lines.pop() ?? '';
      for (const line of lines) {
        const next = this.talk(line, text);
        text = next.text;
        if (next.answer !== null) socket.write(`${next.answer}\r\n`);
      }
    });
  });

  /** Starts listening, and returns the mail settings that point to this server. */
  async listen(): Promise<{ host: string; port: number; from: string }> {
    await once(this.server.listen(0, '127.0.0.1'), 'listening');
    return { host: '127.0.0.1', port: (this.server.address() as AddressInfo).port, from: 'directorate@shop.example' };
  }

  async close(): Promise<void> {
    await once(this.server.close(), 'close');
  }

  private talk(line: string, text: string[] | null): { answer: string | null; text: string[] | null } {
    if (text !== null && line === '.') {
      this.mails.push(text.join('\n'));
      return { answer: '250 taken', text: null };
    }
    if (text !== null) return { answer: null, text: [...text, line] };
    if (line === 'DATA') return { answer: '354 go on', text: [] };
    return { answer: line === 'QUIT' ? '221 bye' : this.isClosed ? '451 later' : '250 good', text: null };
  }
}

/** Undoes the quoted-printable encoding that a mail with long lines of ASCII has. */
export const decodeMail = (mail: string): string => mail.replaceAll('=\n', '').replaceAll('=3D', '=');
