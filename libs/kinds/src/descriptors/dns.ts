import { defineKind } from '../kind.js';

export const dnsService = defineKind({
  type: 'dns-service',
  noun: 'DNS service',
  plural: 'DNS services',
  path: '/api/v1/dns-services',
  scope: 'sites',
  exampleName: 'main',
  isSingle: true,
  fields: {
    addresses: {
      type: 'text',
      isList: true,
      label: 'Addresses',
      help: 'The virtual IPs at which the nodes with the role dns answer. A free address is added as a virtual IP. If empty, a cluster with one manager uses its node addresses.',
      default: '',
      example: '192.0.2.53',
      isColumn: true,
    },
    nameServers: {
      type: 'text',
      isList: true,
      label: 'Name servers',
      help: 'The host names in the NS records of every zone, including those of secondaries.',
      example: 'ns1.hosting.example',
      isColumn: true,
    },
    contact: {
      type: 'text',
      label: 'Contact',
      help: 'The mail address in the SOA record of every zone.',
      example: 'hostmaster@hosting.example',
    },
    secondaries: {
      type: 'text',
      isList: true,
      label: 'Secondaries',
      help: 'The addresses of name servers outside the cluster that copy the zones, each as ADDRESS or ADDRESS@PORT.',
      example: '198.51.100.53',
      default: '',
      isColumn: true,
      isRare: true,
    },
    keyName: {
      type: 'text',
      label: 'Key name',
      help: 'The name of the TSIG key, which must be the same on the secondaries.',
      example: 'transfer',
      default: 'directorate',
      isRare: true,
    },
    keySecret: {
      type: 'secret',
      label: 'Key secret',
      help: 'The secret of the TSIG key for HMAC-SHA256, in base64. Secondaries need it.',
      minLength: 24,
      maxLength: 200,
      isOptional: true,
      isRare: true,
    },
  },
});

/** It has no `fields`, because its records are a list of objects. */
export const dnsZone = defineKind({
  type: 'dns-zone',
  noun: 'DNS zone',
  plural: 'DNS zones',
  path: '/api/v1/dns-zones',
  scope: 'sites',
  exampleName: 'shop.example',
  owner: 'site',
  maxPerSite: 20,
});
