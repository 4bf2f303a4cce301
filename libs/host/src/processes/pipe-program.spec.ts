import { Readable, Writable } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, it } from 'vitest';
import { pipeProgram } from './pipe-program.js';

const sh = (script: string) => ({ program: '/bin/sh', args: ['-c', script] });

async function textOf(from: Readable): Promise<string> {
  let text = '';
  for await (const chunk of from) text += String(chunk);
  return text;
}

describe(pipeProgram.name, () => {
  it('streams large amounts of data in both directions', async () => {
    const input = Readable.from((function* () { for (let at = 0; at < 500; at += 1) yield Buffer.alloc(100_000, 'x'); })()); // prettier-ignore
    let bytes = 0;
    await pipeProgram({
      ...sh('cat'),
      input,
      output: async (from) => {
        for await (const chunk of from) bytes += (chunk as Buffer).length;
      },
    });
    expect(bytes).toBe(50_000_000);
  });

  it('keeps what a program wrote before anybody read it', async () => {
    let text = '';
    const output = async (from: Readable): Promise<void> => {
      await sleep(200);
      text = await textOf(from);
    };
    await pipeProgram({ ...sh('echo early'), output });
    expect(text).toBe('early\n');
  });

  it('passes a secret through the environment', async () => {
    let text = '';
    const output = async (from: Readable): Promise<void> => void (text = await textOf(from));
    await pipeProgram({ ...sh('echo "$SECRET $HOME"'), environment: { SECRET: 's' }, output });
    expect(text).toBe('s \n');
  });

  it('reports a failure with the program’s error output, even if it left its input unread', async () => {
    const input = Readable.from([Buffer.alloc(1_000_000)]);
    const failed = pipeProgram({ ...sh('echo "no such table" >&2; exit 3'), input });
    await expect(failed).rejects.toThrow('/bin/sh: exit 3: no such table');
    await expect(failed).rejects.toMatchObject({ exitCode: 3, signal: null, output: 'no such table' });
  });

  it('stops the program when its output cannot be written', async () => {
    const full = new Writable({ write: (_chunk, _encoding, done) => done(new Error('no room')) });
    const output = (from: Readable): Promise<void> =>
      new Promise((_resolve, reject) => void from.pipe(full).once('error', reject));
    await expect(pipeProgram({ ...sh('yes'), output })).rejects.toThrow('no room');
  });
});
