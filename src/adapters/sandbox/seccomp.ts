// The sandbox's seccomp program, in classic BPF. It refuses system calls that no test needs and
// that an escape could start with.

export const errno = { notPermitted: 1, noSuchCall: 38, noSuchFamily: 97 } as const;

const verdictOf = { kill: 0x80000000, allow: 0x7fff0000, refuse: 0x00050000 } as const;

/** Refused with EPERM. Shared memory, queues and semaphores of SysV escape every memory limit. */
export const deniedCalls: readonly SystemCall[] = [
  "ptrace",
  "process_vm_readv",
  "process_vm_writev",
  "pidfd_getfd",
  "kcmp",
  "mount",
  "umount2",
  "move_mount",
  "open_tree",
  "open_tree_attr",
  "fsopen",
  "fsconfig",
  "fsmount",
  "fspick",
  "mount_setattr",
  "pivot_root",
  "chroot",
  "unshare",
  "setns",
  "bpf",
  "perf_event_open",
  "userfaultfd",
  "io_uring_setup",
  "io_uring_enter",
  "io_uring_register",
  "add_key",
  "request_key",
  "keyctl",
  "kexec_load",
  "kexec_file_load",
  "init_module",
  "finit_module",
  "delete_module",
  "create_module",
  "reboot",
  "swapon",
  "swapoff",
  "acct",
  "syslog",
  "vhangup",
  "clock_settime",
  "clock_adjtime",
  "settimeofday",
  "adjtimex",
  "name_to_handle_at",
  "open_by_handle_at",
  "quotactl",
  "quotactl_fd",
  "migrate_pages",
  "move_pages",
  "fanotify_init",
  "lookup_dcookie",
  "uselib",
  "iopl",
  "ioperm",
  "modify_ldt",
  "personality",
  "shmget",
  "msgget",
  "semget",
];

/** Refused with ENOSYS, so that the C library falls back to what is allowed. */
export const hiddenCalls: readonly SystemCall[] = ["clone3", "memfd_create", "memfd_secret"];

const auditArch: Readonly<Record<Arch, number>> = { x64: 0xc000003e, arm64: 0xc00000b7 };
/** Numbers from here on are the x32 calls of an x64 kernel, which the list does not know. */
const x32From = 0x40000000;
/** CLONE_NEWNS, NEWCGROUP, NEWUTS, NEWIPC, NEWUSER, NEWPID and NEWNET. */
const newNamespace = 0x7e020000;
/** Terminal requests that type into the caller's terminal: TIOCSTI and TIOCLINUX. */
const typingRequests = [0x5412, 0x541c] as const;
/** AF_UNIX, AF_INET, AF_INET6, AF_NETLINK. AF_VSOCK would reach a cloud machine's hypervisor. */
const families = [1, 2, 10, 16] as const;

/**
 * Each call with the argument that holds the effective id. The sandbox has no root, so the kernel
 * would refuse that id with EINVAL, where programs expect an ordinary user's EPERM.
 */
const changingUser = [
  ["setuid", 0],
  ["setgid", 0],
  ["setresuid", 1],
  ["setresgid", 1],
] as const;

/** One classic BPF instruction: code, jumps when true and false, operand. */
type Instruction = readonly [code: number, whenTrue: number, whenFalse: number, operand: number];

const load = (offset: number): Instruction => [0x20, 0, 0, offset];
const equal = (value: number, yes: number, not: number): Instruction => [0x15, yes, not, value];
const atLeast = (value: number, yes: number, not: number): Instruction => [0x35, yes, not, value];
const anyBit = (mask: number, yes: number, not: number): Instruction => [0x45, yes, not, mask];
const give = (value: number): Instruction => [0x06, 0, 0, value];

const numberAt = 0;
const archAt = 4;
/** The lower half of an argument; both architectures are little-endian. */
const argumentAt = (index: number): number => 16 + 8 * index;
const refusal = (code: number): Instruction => give(verdictOf.refuse | code);
const allowed = give(verdictOf.allow);

/** @returns the program as bytes for `bwrap --seccomp`, 8 per instruction. */
export function seccompProgram(arch: Arch, alsoHidden: readonly SystemCall[] = []): Uint8Array {
  const program: Instruction[] = [
    load(archAt),
    equal(auditArch[arch], 1, 0),
    give(verdictOf.kill),
    load(numberAt),
  ];
  if (arch === "x64") program.push(atLeast(x32From, 0, 1), give(verdictOf.kill));
  const when = (call: SystemCall, then: readonly Instruction[]): void => {
    const number = numberOf(call, arch);
    if (number !== null) program.push(equal(number, 0, then.length), ...then);
  };
  for (const call of deniedCalls) when(call, [refusal(errno.notPermitted)]);
  for (const call of [...hiddenCalls, ...alsoHidden]) when(call, [refusal(errno.noSuchCall)]);
  const eperm = refusal(errno.notPermitted);
  when("clone", [load(argumentAt(0)), anyBit(newNamespace, 0, 1), eperm, allowed]);
  const [first, second] = typingRequests;
  when("ioctl", [load(argumentAt(1)), equal(first, 1, 0), equal(second, 0, 1), eperm, allowed]);
  for (const call of ["socket", "socketpair"] as const) {
    const tests = families.map((family, i) => equal(family, families.length - i, 0));
    when(call, [load(argumentAt(0)), ...tests, refusal(errno.noSuchFamily), allowed]);
  }
  for (const [call, index] of changingUser) {
    when(call, [load(argumentAt(index)), equal(0, 0, 1), eperm, allowed]);
  }
  program.push(allowed);
  return encode(program);
}

function encode(program: readonly Instruction[]): Uint8Array {
  const bytes = new DataView(new ArrayBuffer(program.length * 8));
  for (const [i, [code, whenTrue, whenFalse, operand]] of program.entries()) {
    bytes.setUint16(i * 8, code, true);
    bytes.setUint8(i * 8 + 2, whenTrue);
    bytes.setUint8(i * 8 + 3, whenFalse);
    bytes.setUint32(i * 8 + 4, operand >>> 0, true);
  }
  return new Uint8Array(bytes.buffer);
}

// The numbers of the system calls that the filter denies and the self-test tries.

export type Arch = "x64" | "arm64";

/** Name to [x64, arm64]; null where the architecture has no such call. From Linux's unistd.h. */
const callNumbers = {
  acct: [163, 89],
  add_key: [248, 217],
  adjtimex: [159, 171],
  bpf: [321, 280],
  chroot: [161, 51],
  clock_adjtime: [305, 266],
  clock_settime: [227, 112],
  clone: [56, 220],
  clone3: [435, 435],
  copy_file_range: [326, 285],
  create_module: [174, null],
  delete_module: [176, 106],
  exit: [60, 93],
  fanotify_init: [300, 262],
  finit_module: [313, 273],
  fsconfig: [431, 431],
  fsmount: [432, 432],
  fsopen: [430, 430],
  fspick: [433, 433],
  getpid: [39, 172],
  init_module: [175, 105],
  io_uring_enter: [426, 426],
  io_uring_register: [427, 427],
  io_uring_setup: [425, 425],
  ioctl: [16, 29],
  ioperm: [173, null],
  iopl: [172, null],
  kcmp: [312, 272],
  kexec_file_load: [320, 294],
  kexec_load: [246, 104],
  keyctl: [250, 219],
  lookup_dcookie: [212, 18],
  memfd_create: [319, 279],
  memfd_secret: [447, 447],
  migrate_pages: [256, 238],
  modify_ldt: [154, null],
  mount: [165, 40],
  mount_setattr: [442, 442],
  move_mount: [429, 429],
  move_pages: [279, 239],
  msgget: [68, 186],
  name_to_handle_at: [303, 264],
  open_by_handle_at: [304, 265],
  open_tree: [428, 428],
  open_tree_attr: [467, 467],
  perf_event_open: [298, 241],
  personality: [135, 92],
  pidfd_getfd: [438, 438],
  pivot_root: [155, 41],
  process_vm_readv: [310, 270],
  process_vm_writev: [311, 271],
  ptrace: [101, 117],
  quotactl: [179, 60],
  quotactl_fd: [443, 443],
  reboot: [169, 142],
  request_key: [249, 218],
  semget: [64, 190],
  setgid: [106, 144],
  setns: [308, 268],
  setresgid: [119, 149],
  setresuid: [117, 147],
  settimeofday: [164, 170],
  setuid: [105, 146],
  shmget: [29, 194],
  socket: [41, 198],
  socketpair: [53, 199],
  swapoff: [168, 225],
  swapon: [167, 224],
  syslog: [103, 116],
  umount2: [166, 39],
  unshare: [272, 97],
  uselib: [134, null],
  userfaultfd: [323, 282],
  vhangup: [153, 58],
  write: [1, 64],
} as const satisfies Readonly<Record<string, readonly [number, number | null]>>;

export type SystemCall = keyof typeof callNumbers;

/** The call's number; null when the architecture does not have it. */
export function numberOf(call: SystemCall, arch: Arch): number | null {
  return callNumbers[call][arch === "x64" ? 0 : 1];
}

/** The architecture that this process runs on; null when no filter exists for it. */
export function archOf(name: string): Arch | null {
  return name === "x64" || name === "arm64" ? name : null;
}
