import { defineKind } from '../kind.js';

export const addressProvider = defineKind({
  type: 'address-provider',
  noun: 'address provider',
  plural: 'address providers',
  path: '/api/v1/address-providers',
  scope: 'cluster',
  exampleName: 'hetzner',
  fields: {
    type: {
      type: 'choice',
      label: 'Type',
      help: 'The API that moves the addresses. Choose program for any other provider.',
      choices: ['hetzner-cloud', 'hetzner-robot', 'program'],
      isColumn: true,
    },
    addresses: {
      type: 'text',
      label: 'Addresses',
      help: 'The floating or failover IPs. A network, such as 2001:db8:5::/64, moves as a whole.',
      example: '198.51.100.7',
      isList: true,
      isColumn: true,
    },
    login: {
      type: 'text',
      label: 'Login',
      help: 'The web service user of Hetzner Robot.',
      example: '#ws+AbCdEfGh',
      default: '',
    },
    secret: {
      type: 'secret',
      label: 'Token or password',
      help: 'A read and write token of Hetzner Cloud, the password of the login, or the input for the program.',
      minLength: 1,
      maxLength: 1000,
      isOptional: true,
    },
    program: {
      type: 'text',
      label: 'Program',
      help: 'With the type program, the name of a file in /etc/directorate/address-providers on the nodes.',
      example: 'ovh',
      default: '',
    },
    endpoint: {
      type: 'text',
      label: 'Endpoint',
      help: "The URL of the API, if it is not Hetzner's own.",
      example: 'https://proxy.example.net/v1',
      default: '',
    },
  },
});
