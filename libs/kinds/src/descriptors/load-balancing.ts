import { defineKind } from '../kind.js';

export const address = defineKind({
  type: 'address',
  noun: 'address',
  plural: 'virtual IPs',
  path: '/api/v1/addresses',
  scope: 'addresses',
  nodeFields: ['preferredDirectorId', 'nodeId'],
});

export const policy = defineKind({
  type: 'policy',
  noun: 'policy',
  plural: 'policies',
  path: '/api/v1/policies',
  scope: 'services',
  exampleName: 'shop',
});

export const directorSettings = defineKind({
  type: 'director-settings',
  noun: 'director settings',
  plural: 'director settings',
  path: null,
  scope: 'services',
});

export const virtualService = defineKind({
  type: 'virtual-service',
  noun: 'virtual service',
  plural: 'services',
  path: '/api/v1/virtual-services',
  scope: 'services',
  exampleName: 'shop',
  nodeFields: ['directorIds'],
});

export const realServer = defineKind({
  type: 'real-server',
  noun: 'real server',
  plural: 'real servers',
  path: null,
  scope: 'services',
});
