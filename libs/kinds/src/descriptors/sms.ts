import { defineKind } from '../kind.js';

export const smsSettings = defineKind({
  type: 'sms-settings',
  noun: 'SMS settings',
  plural: 'SMS settings',
  path: null,
  scope: 'sms',
});

export const smsAccount = defineKind({
  type: 'sms-account',
  noun: 'SMS account',
  plural: 'SMS accounts',
  path: '/api/v1/sms/accounts',
  scope: 'sms',
  exampleName: 'shop',
});

export const smsLink = defineKind({
  type: 'sms-link',
  noun: 'SMS link',
  plural: 'SMS links',
  path: '/api/v1/sms/links',
  scope: 'sms',
  exampleName: 'provider-a',
  nodeFields: ['heldBy', 'nodeIds'],
});

export const smsRoute = defineKind({
  type: 'sms-route',
  noun: 'SMS route',
  plural: 'SMS routes',
  path: '/api/v1/sms/routes',
  scope: 'sms',
  exampleName: 'germany',
});

export const smsKeyword = defineKind({
  type: 'sms-keyword',
  noun: 'SMS keyword',
  plural: 'SMS keywords',
  path: '/api/v1/sms/keywords',
  scope: 'sms',
  exampleName: 'stop',
});

export const smsBlockList = defineKind({
  type: 'sms-block-list',
  noun: 'SMS block list',
  plural: 'SMS block lists',
  path: '/api/v1/sms/block-lists',
  scope: 'sms',
  exampleName: 'complaints',
});

export const smsGroup = defineKind({
  type: 'sms-group',
  noun: 'contact group',
  plural: 'contact groups',
  path: '/api/v1/sms/groups',
  scope: 'sms',
  exampleName: 'ops',
});

export const smsMonitor = defineKind({
  type: 'sms-monitor',
  noun: 'host monitor',
  plural: 'host monitors',
  path: '/api/v1/sms/monitors',
  scope: 'sms',
  exampleName: 'router',
});
