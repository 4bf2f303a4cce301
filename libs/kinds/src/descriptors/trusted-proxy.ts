import { defineKind } from '../kind.js';

export const trustedProxy = defineKind({
  type: 'trusted-proxy',
  noun: 'trusted proxy',
  plural: 'trusted proxies',
  path: '/api/v1/trusted-proxies',
  scope: 'cluster',
  exampleName: 'cloudflare',
  fields: {
    type: {
      type: 'choice',
      label: 'Type',
      help: 'How the proxy names the visitor: in a header, as Cloudflare does, or with the PROXY protocol on the ports 81 and 444.',
      choices: ['header', 'cloudflare', 'proxy-protocol'],
      default: 'header',
      isColumn: true,
    },
    networks: {
      type: 'text',
      isList: true,
      label: 'Networks',
      help: "The addresses or networks from which the proxy connects. Cloudflare's are built in.",
      example: '10.0.0.4',
      default: '',
    },
    listUrl: {
      type: 'text',
      label: 'List URL',
      help: "A published list of the proxy's networks, which the manager downloads daily. Cloudflare's is https://api.cloudflare.com/client/v4/ips.",
      example: 'https://cdn.example/networks.txt',
      default: '',
    },
    sites: {
      type: 'reference',
      kind: 'site',
      isList: true,
      label: 'Sites',
      help: 'The sites that trust the proxy. If empty, all sites do.',
    },
    addressHeader: {
      type: 'text',
      label: 'Address header',
      help: "The header whose last entry is the visitor's address. If empty, it is X-Forwarded-For, or CF-Connecting-IP for Cloudflare.",
      example: 'X-Real-IP',
      default: '',
    },
    schemeHeader: {
      type: 'text',
      label: 'Scheme header',
      help: 'The header that the proxy always overwrites with http or https. Enter none if there is no such header.',
      example: 'X-Forwarded-Proto',
      default: 'X-Forwarded-Proto',
    },
  },
});
