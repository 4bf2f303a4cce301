import { texts } from '../../../../apps/panel/src/texts/index.js';

const SORRY_ID = ['spec.pool.sorryServers[].id'];
const OF_POLICY = ['spec.scheduler', 'spec.schedulerFlags', 'spec.persistence', 'spec.health', 'spec.pool'];

/** By `SUBJECT FIELD`, the fields that must change with it. */
export const COUPLED_FIELDS: Readonly<Record<string, readonly string[]>> = {
  'policy spec.scheduler': ['spec.schedulerFlags'],
  'policy spec.pool.sorryServers[].address': SORRY_ID,
  'policy spec.pool.sorryServers[].port': SORRY_ID,
  'virtual-service spec.scheduler': ['spec.schedulerFlags'],
  'virtual-service spec.policy': OF_POLICY,
  'virtual-service spec.pool.sorryServers[].address': SORRY_ID,
  'virtual-service spec.pool.sorryServers[].port': SORRY_ID,
  'virtual-service spec.addresses': ['createAddress', 'spec.address'],
  'site spec.virtualIp': ['createAddress'],
  'real-server spec.forwardingMethod': ['spec.tunnel'],
  'certificate-authority spec.directoryUrl': ['spec.eabKeyId'],
  'dns-zone spec.zoneFile': ['spec.skipFaultyLines'],
  'dns-zone spec.records[].type': ['spec.records[].value'],
};

/** For each kind, the labels of inputs that save no field, such as the time limit for confirming a change. */
export const INPUTS_WITHOUT_FIELD: Readonly<Record<string, readonly string[]>> = {
  'virtual-service': [texts.changes.within],
  'real-server': [texts.changes.within],
  'sms-link': [texts.smsProviders.preset],
  'user sources': ['User to look up', 'The user’s password'],
};

const SINGLE = 'A cluster has at most one, and no page shows its name.';
const NEW_ADDRESS = 'It is no setting. The form sends it with an address that its user has typed.';
const CLUSTER_WIDE = 'The API refuses it for one director.';
const ASSIGNED = 'The manager assigns it.';

/** What the API accepts and the panel has no input for, as `SUBJECT FIELD`. A group stands for all its fields. */
export const SETTINGS_WITHOUT_INPUT: Readonly<Record<string, string>> = {
  'backup-schedule name': SINGLE,
  'dns-service name': SINGLE,
  'firewall name': SINGLE,
  'mail-relay name': SINGLE,
  'mail-service name': SINGLE,
  'dns-zone name': 'The panel names a zone after its domain, which cannot change.',
  'policy spec.pool.sorryServers[].id': ASSIGNED,
  'virtual-service spec.pool.sorryServers[].id': ASSIGNED,
  'site createAddress': NEW_ADDRESS,
  'virtual-service createAddress': NEW_ADDRESS,
  'virtual-service template': 'The wizard fills its inputs from the template, and sends their values.',
  'virtual-service realServers[]': 'They are the fields of real-server, which are counted there.',
  'settings of one director spec.failover': CLUSTER_WIDE,
  'settings of one director spec.isBalancingStopped': CLUSTER_WIDE,
  'sms-block-list spec.entries': 'It replaces the whole list. The form has added and removed instead.',
};

const JOINS = 'It is an input of Add node, which needs a real agent. See test/browser/nodes.';

/** What the panel can set, but not in the sample cluster or not through the subject's own route. */
export const SETTINGS_NOT_WALKED: Readonly<Record<string, string>> = {
  'node joinKey': JOINS,
  'node joinRequestId': JOINS,
  'node roles': JOINS,
  'node addresses': JOINS,
  'node acceptWarnings': JOINS,
  'node spec.maintenance': 'The button Maintenance uses /nodes/{id}/maintenance.',
  'redundancy spec.tieBreaker': 'Its form appears only for a writer role with two voters.',
  'site spec.phpSettings.version': 'The choices are the versions that real agents report.',
  'sms-block-list spec.file': 'It is a file to upload. See test/browser/sms.',
  'sms-link spec.heldBy': 'Its menu appears only while a real gateway holds the link.',
};
