export * from './etcd-lease-store.js';
export * from './voter-paths.js';
