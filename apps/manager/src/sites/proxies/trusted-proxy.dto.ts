import { ApiProperty } from '@nestjs/swagger';
import { z } from 'zod';
import { line, proxyHeaderName } from '#libs/contracts';
import { kindOf } from '#libs/kinds';
import { fieldSchemas } from '../../changes/kinds/field-schemas.js';
import type { KindApi } from '../../changes/kinds/kind-api.js';
import { kindBodies } from '../../changes/kinds/kind-bodies.js';
import { findNetworkFault } from '../model/proxy-networks.js';

export class TrustedProxyStatusView {
  /** All trusted networks: those of the spec, and the downloaded or built-in ones. */
  @ApiProperty({ type: [String] })
  networks!: string[];

  /** Says where the networks come from, and why the last download failed if it did. */
  reason!: string;
}

/** Whoever can change the list on its way decides who is trusted. */
function isListUrl(text: string): boolean {
  const url = URL.parse(text);
  if (url === null || url.username !== '' || url.password !== '') return false;
  return url.protocol === 'https:' || (url.protocol === 'http:' && url.hostname === '127.0.0.1');
}

const network = line(100).superRefine((text, context) => {
  const message = findNetworkFault(text);
  if (message !== null) context.addIssue({ code: 'custom', message });
});

/** Sites get the visitor's address in place of the header, which must therefore have no other meaning. */
const OTHER_PURPOSE =
  /^(host|cookie|connection|authorization|content-.*|forwarded|x-forwarded-proto|x-directorate-.*)$/i;

const kind = kindOf('trusted-proxy');
const schemas = fieldSchemas(kind, {
  networks: z.array(network).max(100),
  listUrl: line(1000).refine((text) => text === '' || isListUrl(text), 'must begin with https:// and have no password'),
  addressHeader: line(63).refine(
    (text) => text === '' || (proxyHeaderName.safeParse(text).success && !OTHER_PURPOSE.test(text)),
    'must be the name of a header that has only addresses, such as X-Real-IP',
  ),
  schemeHeader: proxyHeaderName,
});

export const trustedProxyApi: KindApi = {
  kind,
  tag: 'sites',
  bodies: kindBodies(kind, { ...schemas, status: TrustedProxyStatusView }),
  summaries: { create: "Adds a CDN or a load balancer from which sites accept a visitor's address and scheme." },
};
