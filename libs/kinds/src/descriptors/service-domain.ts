import { defineKind } from '../kind.js';

export const serviceDomain = defineKind({
  type: 'service-domain',
  noun: 'service domain',
  plural: 'service domains',
  path: '/api/v1/service-domains',
  scope: 'cluster',
  exampleName: 'panel',
  fields: {
    domain: {
      type: 'text',
      label: 'Domain',
      help: 'The host name that gets an automatic certificate.',
      example: 'panel.hosting.example',
      isColumn: true,
    },
    service: {
      type: 'choice',
      label: 'Service',
      help: 'What answers at this name. A domain for Adminer or webmail also turns that tool on.',
      choices: ['panel', 'sms', 'adminer', 'webmail'],
      default: 'panel',
      isColumn: true,
    },
  },
});
