import { afterEach, describe, expect, it, vi } from 'vitest';
import { actingOnce } from './act-once.js';

const message = (text: string, query = ''): Request =>
  new Request(`https://panel.example/api/v1/sms/messages${query}`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ text }),
  });

/** A manager that acts once for each idempotency key. Its first answers can get lost. */
function startManager(lostAnswers = 0) {
  const keys = new Set<string | null>();
  let lost = 0;
  const send = actingOnce(async ({ headers }) => {
    keys.add(headers.get('idempotency-key'));
    await new Promise((resolve) => setTimeout(resolve, 20));
    if ((lost += 1) <= lostAnswers) throw new TypeError('Failed to fetch');
    return Response.json({ sent: keys.size });
  });
  return { keys, send };
}

afterEach(() => void vi.useRealTimers());

describe(actingOnce.name, () => {
  it('gives both clicks of a double click the one answer', async () => {
    const { send } = startManager();
    const answers = await Promise.all([send(message('Hello')), send(message('Hello'))]);
    expect(await Promise.all(answers.map((answer) => answer.json()))).toEqual([{ sent: 1 }, { sent: 1 }]);
  });

  it('acts once if the answer arrives between the two clicks', async () => {
    const { send, keys } = startManager();
    vi.useFakeTimers({ toFake: ['Date'] });
    await send(message('Hello'));
    vi.advanceTimersByTime(200);
    expect(await (await send(message('Hello'))).json()).toEqual({ sent: 1 });
    vi.advanceTimersByTime(1000);
    await send(message('Hello'));
    expect(keys.size).toBe(2);
  });

  it('repeats a request whose answer was lost with the same key', async () => {
    const { send, keys } = startManager(1);
    await expect(send(message('Hello'))).rejects.toThrow('Failed to fetch');
    await send(message('Hello'));
    expect(keys.size).toBe(1);
  });

  it('sends each preview separately', async () => {
    const { send, keys } = startManager();
    await Promise.all([send(message('Hello', '?dryRun=true')), send(message('Hello', '?dryRun=true'))]);
    expect(keys.size).toBe(2);
  });

  it('acts again for another request, and for the same request after that one', async () => {
    const { send, keys } = startManager();
    await Promise.all([send(message('Hello')), send(message('Goodbye'))]);
    await send(message('Hello'));
    expect(keys.size).toBe(3);
  });
});
