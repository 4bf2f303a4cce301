import { describe, expect, it } from 'vitest';
import { Claims } from './claims.js';
import { claimedMessage, createDispatch, nextTurn } from './testing/dispatch-fixture.js';

describe(Claims.name, () => {
  it('claims as many messages as the window has slots, and frees the slots that stay unused', async () => {
    const { claims, journal, first } = createDispatch();
    first.link.hasBacklog = true;
    claims.requestClaim();
    const { body, resolve } = await journal.next('claim');
    expect(body).toMatchObject({
      links: [
        { linkId: 'first', least: 'bulk', most: 9 },
        { linkId: 'first', least: 'urgent', most: 1 },
      ],
    });
    expect(first.link.inFlight).toBe(10);
    resolve({ messages: [claimedMessage('m1', { state: 'sending', linkId: 'first' })] });
    await nextTurn();
    expect(first.provider.sent).toMatchObject([{ id: 'm1' }]);
    expect([first.link.inFlight, first.link.hasBacklog]).toEqual([1, false]);
  });

  it('frees all slots and reports the error when a claim fails', async () => {
    const { claims, journal, first, errors } = createDispatch();
    first.link.hasBacklog = true;
    claims.requestClaim();
    const error = new Error('the request is not valid');
    (await journal.next('claim')).reject(error);
    await nextTurn();
    expect([first.link.inFlight, claims.isBusy, errors]).toEqual([0, false, [error]]);
  });

  it('moves messages off a failing link, and sends only those that the journal confirms', async () => {
    const { claims, journal, first, second } = createDispatch();
    first.provider.trouble = 'wrong password';
    claims.requestRouting();
    const { body, resolve } = await journal.next('claim');
    expect(body).toMatchObject({ troubled: ['first'] });
    resolve({ messages: ['m1', 'm2'].map((id) => claimedMessage(id, { linkId: 'first', avoidLinkId: 'first' })) });
    const moved = { state: 'sending', linkId: 'second' };
    expect(await journal.storeSteps(['m2'])).toMatchObject([moved, moved]);
    expect(second.provider.sent).toMatchObject([{ id: 'm1' }]);
    expect(second.link.inFlight).toBe(1);
  });

  it('fails a message that no route matches any more', async () => {
    const { claims, journal } = createDispatch();
    claims.requestRouting();
    (await journal.next('claim')).resolve({ messages: [claimedMessage('m1', { to: '491701234567' })] });
    expect(await journal.storeSteps()).toMatchObject([{ id: 'm1', state: 'failed' }]);
  });

  it.each([
    [11, 'second'],
    [12, 'first'],
  ])('sends a text that was begun on the second link, after %i attempts, through the %s', async (attempts, linkId) => {
    const { claims, journal } = createDispatch();
    claims.requestRouting();
    const progress = { linkId: 'second', partIds: ['a'] };
    (await journal.next('claim')).resolve({ messages: [claimedMessage('m1', { parts: 2, attempts, progress })] });
    expect(await journal.storeSteps()).toMatchObject([{ state: 'sending', linkId }]);
  });

  it('lets the rest of a text wait for its link while that moves to another gateway', async () => {
    const { claims, journal, second } = createDispatch({ areLinksShared: false });
    await second.link.handOver();
    second.link.elsewhere = { trouble: 'it is connecting', outstanding: 0, isConnecting: true };
    claims.requestRouting();
    const progress = { linkId: 'second', partIds: ['a'] };
    (await journal.next('claim')).resolve({ messages: [claimedMessage('m1', { parts: 2, attempts: 1, progress })] });
    expect(await journal.storeSteps()).toMatchObject([{ state: 'queued', linkId: 'second' }]);
  });

  it('claims nothing after it was stopped', async () => {
    const { claims, journal } = createDispatch();
    claims.stop();
    claims.noteQueuedMessages();
    await nextTurn();
    expect(journal.pending).toEqual([]);
  });
});
