/** The architectures for which there are packages, by the names that Node.js gives them. */
export const ARCHITECTURES = {
  x64: { audit: 0xc0_00_00_3e, column: 0 },
  arm64: { audit: 0xc0_00_00_b7, column: 1 },
} as const;

export type Architecture = keyof typeof ARCHITECTURES;

export const isKnownArchitecture = (name: string): name is Architecture => name in ARCHITECTURES;

/** The number of a system call on x86-64 and on arm64, which lacks some calls. */
export type CallNumbers = readonly [x64: number, arm64: number | null];

/** The last call of Linux 6.12. Later calls have not been examined, so the filter hides them. */
export const LAST_KNOWN_CALL = 462;

/** Calls that no site needs. They reach large parts of the kernel, other processes, or the mounts. */
export const REFUSED_CALLS = {
  acct: [163, 89],
  add_key: [248, 217],
  bpf: [321, 280],
  chroot: [161, 51],
  delete_module: [176, 106],
  fanotify_init: [300, 262],
  finit_module: [313, 273],
  fsconfig: [431, 431],
  fsmount: [432, 432],
  fsopen: [430, 430],
  fspick: [433, 433],
  init_module: [175, 105],
  ioperm: [173, null],
  iopl: [172, null],
  kcmp: [312, 272],
  kexec_file_load: [320, 294],
  kexec_load: [246, 104],
  keyctl: [250, 219],
  migrate_pages: [256, 238],
  modify_ldt: [154, null],
  mount: [165, 40],
  mount_setattr: [442, 442],
  move_mount: [429, 429],
  move_pages: [279, 239],
  open_by_handle_at: [304, 265],
  open_tree: [428, 428],
  perf_event_open: [298, 241],
  pidfd_getfd: [438, 438],
  pivot_root: [155, 41],
  process_vm_readv: [310, 270],
  process_vm_writev: [311, 271],
  ptrace: [101, 117],
  quotactl: [179, 60],
  quotactl_fd: [443, 443],
  reboot: [169, 142],
  request_key: [249, 218],
  setns: [308, 268],
  swapoff: [168, 225],
  swapon: [167, 224],
  syslog: [103, 116],
  umount2: [166, 39],
  uselib: [134, null],
  userfaultfd: [323, 282],
} as const satisfies Record<string, CallNumbers>;

/** A filter cannot read the arguments of these calls. Programs use older calls if the kernel seems to lack them. */
export const HIDDEN_CALLS = {
  clone3: [435, 435],
  io_uring_enter: [426, 426],
  io_uring_register: [427, 427],
  io_uring_setup: [425, 425],
} as const satisfies Record<string, CallNumbers>;

/** Calls that have rules of their own, and the one that loads a filter. */
export const OTHER_CALLS = {
  clone: [56, 220],
  fallocate: [285, 47],
  ioctl: [16, 29],
  seccomp: [317, 277],
  socket: [41, 198],
  socketpair: [53, 199],
  unshare: [272, 97],
} as const satisfies Record<string, CallNumbers>;
