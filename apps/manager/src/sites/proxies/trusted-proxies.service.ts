import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { PROXY_PROTOCOL_PORTS, TRUSTED_PROXIES_MAX } from '#libs/contracts';
import { DomainError } from '#libs/errors';
import { KindObjects } from '../../changes/kinds/kind-objects.js';
import { KindServices } from '../../changes/kinds/kind-services.js';
import { invalidInput } from '../../platform/http/problems/validation.pipe.js';
import { isInAnyNetwork } from '../model/proxy-networks.js';
import { trustedProxyApi } from './trusted-proxy.dto.js';
import {
  listNetworks,
  type ProxyList,
  readProxyLists,
  TrustedProxyEntity,
  type TrustedProxySpec,
} from '../model/trusted-proxy.js';

/** Manages the CDNs and load balancers in front of the sites. */
@Injectable()
export class TrustedProxies extends KindObjects<TrustedProxyEntity, Partial<TrustedProxySpec>> {
  constructor(services: KindServices) {
    super(services, trustedProxyApi, { entity: TrustedProxyEntity, lock: 'hosting' });
  }

  override async views(rows: readonly TrustedProxyEntity[]): Promise<object[]> {
    const views = await super.views(rows);
    const lists = await readProxyLists(this.services.transactor.reader);
    return rows.map(({ spec }, index) => {
      const list = lists.get(spec.listUrl);
      return { ...views[index], status: { networks: listNetworks(spec, list), reason: describeSource(spec, list) } };
    });
  }

  override hint({ spec: { type, networks, listUrl } }: TrustedProxyEntity): string | null {
    const { http, https } = PROXY_PROTOCOL_PORTS;
    if (['127.0.0.1', '::1'].some((loopback) => isInAnyNetwork(loopback, networks)))
      return "The scripts of every site can connect from a loopback address, and can therefore forge a visitor's address.";
    if (type === 'proxy-protocol')
      return `Let the balancer send HTTP to port ${http} and HTTPS to port ${https} of the app servers.`;
    return type === 'cloudflare' && listUrl === ''
      ? 'To keep the networks current, set the list URL to https://api.cloudflare.com/client/v4/ips.'
      : null;
  }

  protected override async completeSpec(
    tx: EntityManager,
    written: Partial<TrustedProxySpec>,
    present: TrustedProxyEntity | null,
    row: TrustedProxyEntity,
  ): Promise<TrustedProxySpec> {
    if (present === null && (await tx.count(TrustedProxyEntity)) >= TRUSTED_PROXIES_MAX)
      throw new DomainError('conflict', `A cluster can have at most ${TRUSTED_PROXIES_MAX} trusted proxies.`);
    const spec = await super.completeSpec(tx, written, present, row);
    if (spec.type !== 'cloudflare' && spec.networks.length === 0 && spec.listUrl === '')
      throw invalidInput([
        { pointer: '/spec/networks', message: 'are needed without a list URL or the type cloudflare' },
      ]);
    if (spec.type === 'proxy-protocol' && spec.addressHeader !== '')
      throw invalidInput([{ pointer: '/spec/addressHeader', message: 'must be empty with the PROXY protocol' }]);
    return spec;
  }
}

function describeSource({ type, listUrl }: TrustedProxySpec, list: ProxyList | undefined): string {
  if (listUrl === '') return type === 'cloudflare' ? 'The built-in list is used.' : 'The networks are fixed.';
  const day = list?.downloadedAt?.toISOString().slice(0, 10);
  const state = day === undefined ? 'The list has not been downloaded yet.' : `The list was downloaded on ${day}.`;
  return list?.fault ? `${state} The last attempt failed: ${list.fault}.` : state;
}
