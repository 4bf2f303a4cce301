import 'reflect-metadata';
import { Logger } from '@nestjs/common';
import { expect, vi } from 'vitest';
import type { SmsAccount, SmsLink } from '#libs/contracts';
import { Gateway } from '../../../../apps/sms-gateway/src/gateway.js';
import { ask } from './sms-api.js';
import { SmsCluster } from './sms-cluster.js';

/** Starts a journal and one gateway. Messages to `phoneOf(n)` use the link at the index n. */
export async function startSingleGateway(links: readonly SmsLink[], account: Partial<SmsAccount> = {}) {
  Logger.overrideLogger(['error', 'fatal']);
  const cluster = await SmsCluster.start({ links });
  const { accounts, routes } = cluster.section;
  await cluster.configure({
    accounts: accounts.map((one) => ({ ...one, ...account })),
    routes: routes.flatMap((route) =>
      links.map(({ id, name }, index) => ({
        ...route,
        id,
        name,
        order: links.length - index,
        prefixes: index === 0 ? [] : [phoneOf(index)],
        links: [{ linkId: id, weight: 1 }],
      })),
    ),
  });
  const gateway = new Gateway(await cluster.join('one'));
  await gateway.start(false);
  const { http, smpp } = gateway.ports;
  await vi.waitFor(async () => expect((await ask(http, 'GET', '/health')).status).toBe(200), 30_000);
  const stop = async (): Promise<void> => {
    await gateway.stop();
    await cluster.stop();
  };
  return { cluster, http, smpp, url: `http://127.0.0.1:${http}`, stop };
}

export type SingleGateway = Awaited<ReturnType<typeof startSingleGateway>>;

export const phoneOf = (index: number): string => String(447_700_900_123 + index);
