import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { JournalUnavailable } from '../journal/journal-client.js';
import { Admission, NoRoute } from './admission.js';
import { createDispatch, EPOCH, newMessage } from './testing/dispatch-fixture.js';

const STORED = { epoch: EPOCH, exceptions: [] };
const KEY = { text: 'http order-7', validForMs: 1000 };

describe(Admission.name, () => {
  it('sends a message directly, but only after the journal has stored it', async () => {
    const { admission, journal, first } = createDispatch();
    const accepted = admission.accept(newMessage('m1'));
    const { body, resolve } = await journal.next('accept');
    expect(body).toMatchObject({ messages: [{ id: 'm1', state: 'sending', routeId: 'britain', linkId: 'first' }] });
    expect(first.provider.sent).toEqual([]);
    resolve(STORED);
    expect(await accepted).toBeNull();
    expect(first.provider.sent).toMatchObject([{ id: 'm1' }]);
  });

  it('queues behind a backlog, except for urgent messages, and leaves scheduled ones without a link', async () => {
    const { admission, journal, first } = createDispatch();
    first.link.hasBacklog = true;
    const messages = [newMessage('m1'), newMessage('m2', { class: 'urgent' }), newMessage('m3', { dueInMs: 5000 })];
    const accepted = Promise.all(messages.map((message) => admission.accept(message)));
    const { body, resolve } = await journal.next('accept');
    expect(body).toMatchObject({
      messages: [
        { state: 'queued', linkId: 'first' },
        { state: 'sending', linkId: 'first' },
        { state: 'queued', linkId: null },
      ],
    });
    resolve(STORED);
    await accepted;
    expect(first.provider.sent).toMatchObject([{ id: 'm2' }]);
    expect((await journal.next('claim')).body).toMatchObject({ unrouted: 0 });
  });

  it('refuses a message without a route, and all messages while the journal is unavailable', async () => {
    const { admission, journal } = createDispatch();
    await expect(admission.accept(newMessage('m1', { to: '491701234567' }))).rejects.toThrow(NoRoute);
    journal.fault = 'the disk is full';
    await expect(admission.accept(newMessage('m2'))).rejects.toThrow(JournalUnavailable);
    expect(admission.isBusy).toBe(false);
  });

  it('does not send a message that the journal already has, and frees its slot', async () => {
    const { admission, journal, first } = createDispatch();
    const accepted = admission.accept(newMessage('m2', { key: KEY }));
    const known = { id: 'm2', is: 'known', as: 'm1' };
    (await journal.next('accept')).resolve({ epoch: EPOCH, exceptions: [known] });
    expect([await accepted, first.provider.sent, first.link.inFlight]).toEqual([known, [], 0]);
  });

  it('queues a message again that was stored as being sent in an epoch that has ended since', async () => {
    const { admission, journal, first } = createDispatch();
    const accepted = admission.accept(newMessage('m1'));
    const { resolve } = await journal.next('accept');
    journal.epoch = EPOCH + 1;
    resolve({ epoch: EPOCH + 1, exceptions: [{ id: 'm1', is: 'elsewhere', as: null }] });
    await accepted;
    expect(await journal.storeSteps()).toMatchObject([{ id: 'm1', state: 'queued', epoch: EPOCH }]);
    expect(first.provider.sent).toEqual([]);
  });

  it.each([
    ['cancelled', null],
    ['queued', KEY],
  ])('marks a message as %s after a failed commit when its key is %j', async (state, key) => {
    const { admission, journal, first } = createDispatch();
    const result = admission.accept(newMessage('m1', { key })).catch((error: unknown) => error);
    (await journal.next('accept')).reject(new JournalUnavailable('the connection broke'));
    expect(await result).toBeInstanceOf(JournalUnavailable);
    expect(await journal.storeSteps()).toMatchObject([{ id: 'm1', state }]);
    expect([first.provider.sent, first.link.inFlight]).toEqual([[], 0]);
  });

  it('cancels a message that is stored after its client was asked to retry', async () => {
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    onTestFinished(() => void vi.useRealTimers());
    const { admission, journal, first } = createDispatch();
    const result = admission.accept(newMessage('m1')).catch((error: unknown) => error);
    const { resolve } = await journal.next('accept');
    vi.advanceTimersByTime(8000);
    expect(await result).toBeInstanceOf(JournalUnavailable);
    resolve(STORED);
    expect(await journal.storeSteps()).toMatchObject([{ id: 'm1', state: 'cancelled' }]);
    expect([first.provider.sent, first.link.inFlight]).toEqual([[], 0]);
  });
});
