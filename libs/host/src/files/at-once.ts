/**
 * For small reads of `/proc` and of the machine's own disk: the trips through the thread pool, four for one file, cost more than they do.
 * Never below a store's mount.
 */
export const atOnce = <T>(read: () => T): Promise<T> => Promise.resolve().then(read);
