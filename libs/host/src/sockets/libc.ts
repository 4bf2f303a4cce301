import { createRequire } from 'node:module';
import { getSystemErrorName } from 'node:util';
import type * as Koffi from 'koffi';

/** The C library calls that Node.js does not offer. None of them blocks. */
export interface Libc {
  socket(family: number, type: number, protocol: number): number;
  connect(fd: number, address: Uint8Array, length: number): number;
  bind(fd: number, address: Uint8Array, length: number): number;
  close(fd: number): number;
  setsockopt(fd: number, level: number, option: number, value: Uint8Array, length: number): number;
  getsockopt(fd: number, level: number, option: number, value: Uint8Array, length: Uint8Array): number;
  send(fd: number, bytes: Uint8Array, length: number, flags: number): number;
  recv(fd: number, bytes: Uint8Array, length: number, flags: number): number;
  recvfrom(fd: number, bytes: Uint8Array, length: number, flags: number, from: Uint8Array, size: Uint8Array): number;
  /** Many messages in one call; `headers` holds `struct mmsghdr`. */
  recvmmsg(fd: number, headers: Uint8Array, count: number, flags: number, timeout: null): number;
  /** Returns the index of a network device, or 0 if there is no such device. */
  if_nametoindex(name: string): number;
  epoll_create1(flags: number): number;
  epoll_ctl(epoll: number, operation: number, fd: number, event: Uint8Array): number;
  epoll_wait(epoll: number, events: Uint8Array, count: number, timeoutMs: number): number;
  ioctl(fd: number, request: number, value: Uint8Array): number;
  sched_setscheduler(threadId: number, policy: number, parameters: Uint8Array): number;
  /** Returns the address of a typed array. The array needs its own ArrayBuffer, so that its memory is never moved. */
  address(memory: Uint8Array): bigint;
  /** Returns the errno of the previous call. */
  errno(): number;
}

let loaded: Libc | Error | undefined;

/** Loads the C library through koffi. If koffi or glibc is missing, every call throws the same error. */
export function loadLibc(): Libc {
  try {
    loaded ??= open();
  } catch (error) {
    loaded = error instanceof Error ? error : new Error(String(error));
  }
  if (loaded instanceof Error) throw loaded;
  return loaded;
}

function open(): Libc {
  const koffi = createRequire(import.meta.url)('koffi') as typeof Koffi;
  const library = koffi.load('libc.so.6');
  return {
    socket: library.func('int socket(int family, int type, int protocol)') as Libc['socket'],
    connect: library.func('int connect(int fd, const uint8_t *address, uint32_t length)') as Libc['connect'],
    bind: library.func('int bind(int fd, const uint8_t *address, uint32_t length)') as Libc['bind'],
    close: library.func('int close(int fd)') as Libc['close'],
    setsockopt: library.func(
      'int setsockopt(int fd, int level, int option, const uint8_t *value, uint32_t length)',
    ) as Libc['setsockopt'],
    getsockopt: library.func(
      'int getsockopt(int fd, int level, int option, uint8_t *value, uint8_t *length)',
    ) as Libc['getsockopt'],
    send: library.func('int64_t send(int fd, const uint8_t *bytes, size_t length, int flags)') as Libc['send'],
    recv: library.func('int64_t recv(int fd, uint8_t *bytes, size_t length, int flags)') as Libc['recv'],
    recvfrom: library.func(
      'int64_t recvfrom(int fd, uint8_t *bytes, size_t length, int flags, uint8_t *from, uint8_t *size)',
    ) as Libc['recvfrom'],
    recvmmsg: library.func(
      'int recvmmsg(int fd, uint8_t *headers, uint32_t count, int flags, void *timeout)',
    ) as Libc['recvmmsg'],
    if_nametoindex: library.func('unsigned int if_nametoindex(const char *name)') as Libc['if_nametoindex'],
    ioctl: library.func('int ioctl(int fd, uint64_t request, uint8_t *value)') as Libc['ioctl'],
    sched_setscheduler: library.func(
      'int sched_setscheduler(int thread, int policy, const uint8_t *parameters)',
    ) as Libc['sched_setscheduler'],
    address: (memory) => koffi.address(memory),
    epoll_create1: library.func('int epoll_create1(int flags)') as Libc['epoll_create1'],
    epoll_ctl: library.func(
      'int epoll_ctl(int epoll, int operation, int fd, const uint8_t *event)',
    ) as Libc['epoll_ctl'],
    epoll_wait: library.func(
      'int epoll_wait(int epoll, uint8_t *events, int count, int timeout)',
    ) as Libc['epoll_wait'],
    errno: () => koffi.errno(),
  };
}

/** Creates an error like those of Node.js sockets, with the errno's name in `code`. */
export function systemError(number: number, syscall: string): NodeJS.ErrnoException {
  const code = getSystemErrorName(-number);
  return Object.assign(new Error(`${syscall} ${code}`), { code, errno: -number, syscall });
}
