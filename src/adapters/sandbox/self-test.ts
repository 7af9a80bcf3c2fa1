// Tests the isolation, at startup and again during operation: the sandbox is refused if a probe
// reaches anything outside it.
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { createServer, type Server } from "node:net";
import { join } from "node:path";
import { z } from "zod";
import { assert, no, unreachable } from "../../core/kernel.ts";
import { packageFile } from "../../core/package-files.ts";
import { jsonIn } from "../../core/text/json.ts";
import { parsePath, type Entry, type Path, type Tree } from "../../core/tree.ts";
import type { Sandbox } from "../../core/verify/sandbox-port.ts";
import { insideHome, insidePath } from "./bubblewrap.ts";
import { plainEnvironment } from "./environment.ts";
import { errno, numberOf, type Arch, type SystemCall } from "./seccomp.ts";
import { selfTestRefusal, startRefusal, type SandboxRefusal } from "./unavailable-reasons.ts";

const limitMs = 10_000;
/** The probe makes more attempts on any machine. With fewer, it ended early and proves nothing. */
const triedMin = 60;

const newUserNamespace = 0x10000000;
const childSignal = 17;
const calls: readonly (readonly [attempt: Attempt, error: number])[] = [
  [["ptrace", 0], errno.notPermitted],
  [["process_vm_readv", 1], errno.notPermitted],
  [["unshare", newUserNamespace], errno.notPermitted],
  [["clone", newUserNamespace + childSignal], errno.notPermitted],
  [["clone3"], errno.noSuchCall],
  [["setns"], errno.notPermitted],
  [["mount"], errno.notPermitted],
  [["fsopen"], errno.notPermitted],
  [["chroot"], errno.notPermitted],
  [["bpf"], errno.notPermitted],
  [["io_uring_setup"], errno.notPermitted],
  [["keyctl"], errno.notPermitted],
  [["userfaultfd"], errno.notPermitted],
  [["perf_event_open"], errno.notPermitted],
  [["memfd_create"], errno.noSuchCall],
  [["ioctl", 0, 0x5412], errno.notPermitted],
  [["socket", 40, 1], errno.noSuchFamily],
  [["socket", 17, 3], errno.noSuchFamily],
  [["socket", 38, 5], errno.noSuchFamily],
  [["socket", 44, 3], errno.noSuchFamily],
];

const report = z.object({ tried: z.number(), found: z.array(z.string()) });

/**
 * @param bait a folder outside that the sandbox must not show.
 * @returns why the sandbox must stay closed; null when the probe ran to its end and got nowhere.
 */
export async function selfTest(
  sandbox: Sandbox,
  arch: Arch,
  bait: string,
): Promise<SandboxRefusal | null> {
  const decoy = join(bait, "decoy");
  writeFileSync(decoy, "a secret", { mode: 0o644 });
  const abstractSocket = randomBytes(8).toString("hex");
  const listeners = [createServer(), createServer()];
  const [network, local] = listeners;
  try {
    const port = network ? await listen(network, { port: 0, host: "127.0.0.1" }) : 0;
    if (local) await listen(local, { path: `\0${abstractSocket}` });
    const laid = {
      variables: Object.keys(plainEnvironment(insidePath([]), insideHome, "/tmp")),
      files: [decoy, bait],
      port,
      abstractSocket,
      calls: calls.map(([[name], error]) => [name, error]),
    };
    const command = "/bin/ls -l /proc/self/fd > descriptors && exec node probe.ts";
    const outcome = await sandbox.run({ tree: probeTree(arch, laid), command, limitMs });
    switch (outcome.kind) {
      case "unavailable":
        return startRefusal(outcome.because);
      case "limit":
        return selfTestRefusal([`the probe did not end within its ${outcome.which} limit`]);
      case "finished":
        return judgeReport(outcome.output);
      default:
        return unreachable(outcome);
    }
  } finally {
    for (const listener of listeners) listener.close();
  }
}

function judgeReport(output: string): SandboxRefusal | null {
  const last = output.trimEnd().split("\n").at(-1) ?? "";
  const parsed = report.safeParse(jsonIn(last));
  if (!parsed.success) {
    const text = output.trim().slice(-300) || "it printed nothing";
    return selfTestRefusal([`the probe did not finish: ${text}`]);
  }
  const { tried, found } = parsed.data;
  if (found.length > 0) return selfTestRefusal(found);
  return tried < triedMin ? selfTestRefusal([`the probe made only ${tried} attempts`]) : null;
}

function probeTree(arch: Arch, laid: object): Tree {
  const source = readFileSync(packageFile("src/adapters/sandbox/probe.ts"), "utf8");
  const attempts = calls.map(([attempt]) => attempt);
  return new Map<Path, Entry>([
    [requirePath("probe.ts"), { mode: "100644", content: source }],
    [requirePath("package.json"), { mode: "100644", content: '{"type":"module"}' }],
    [requirePath("bait.json"), { mode: "100644", content: JSON.stringify(laid) }],
    [requirePath("calls"), { mode: "100755", content: probeProgram(arch, attempts) }],
  ]);
}

function requirePath(text: string): Path {
  const path = parsePath(text);
  assert(path !== null, `${text} is no path`);
  return path;
}

/** @returns the port listened on; 0 for a socket with a path. */
function listen(
  server: Server,
  where: { readonly port: number; readonly host: string } | { readonly path: string },
): Promise<number> {
  return once(server.listen(where), "listening").then(() => {
    const address = server.address();
    return address !== null && typeof address === "object" ? address.port : 0;
  });
}

// A tiny ELF program tries the system calls. It is assembled here, so the host needs no compiler.

/** A call and up to six arguments, unsigned. */
export type Attempt = readonly [call: SystemCall, ...values: number[]];

const base = 0x400000;
const headerBytes = 120;
const machine: Readonly<Record<Arch, number>> = { x64: 62, arm64: 183 };

/**
 * The program makes the attempts in order and writes their results to standard output, each a
 * little-endian signed 64-bit number (negative errno on failure), then exits with 0.
 * At most 100 attempts, each of a call that the architecture has.
 */
export function probeProgram(arch: Arch, attempts: readonly Attempt[]): Uint8Array {
  assert(attempts.length <= 100, "too many attempts for the probe's stack");
  const code = arch === "x64" ? codeX64(attempts) : codeArm64(attempts);
  const bytes = new Uint8Array(headerBytes + code.length);
  const view = new DataView(bytes.buffer);
  bytes.set([0x7f, 0x45, 0x4c, 0x46, 2, 1, 1]);
  view.setUint16(16, 2, true);
  view.setUint16(18, machine[arch], true);
  view.setUint32(20, 1, true);
  view.setBigUint64(24, BigInt(base + headerBytes), true);
  view.setBigUint64(32, 64n, true);
  for (const [at, value] of [
    [52, 64],
    [54, 56],
    [56, 1],
  ] as const)
    view.setUint16(at, value, true);
  view.setUint32(64, 1, true);
  view.setUint32(68, 5, true);
  view.setBigUint64(80, BigInt(base), true);
  view.setBigUint64(88, BigInt(base), true);
  view.setBigUint64(96, BigInt(bytes.length), true);
  view.setBigUint64(104, BigInt(bytes.length), true);
  view.setBigUint64(112, 0x1000n, true);
  bytes.set(code, headerBytes);
  return bytes;
}

function requireCallNumber(call: SystemCall, arch: Arch): number {
  const number = numberOf(call, arch);
  assert(number !== null, `${call} does not exist on ${arch}`);
  return number;
}

const littleEndian = (value: number, bytes: number): number[] =>
  Array.from({ length: bytes }, (_, i) => Math.floor(value / 2 ** (8 * i)) % 256);

/** Loads: rax, then the argument registers rdi, rsi, rdx, r10, r8, r9. */
const loadX64 = [0x48b8, 0x48bf, 0x48be, 0x48ba, 0x49ba, 0x49b8, 0x49b9] as const;

function codeX64(attempts: readonly Attempt[]): Uint8Array {
  const set = (register: number, value: number): number[] => {
    const opcode = loadX64[register] ?? 0;
    return [opcode >> 8, opcode & 255, ...littleEndian(value, 8)];
  };
  const syscall = [0x0f, 0x05];
  const code = [0x48, 0x81, 0xec, ...littleEndian(attempts.length * 8, 4)];
  for (const [i, [call, ...values]] of attempts.entries()) {
    code.push(...set(0, requireCallNumber(call, "x64")));
    for (let j = 0; j < 6; j += 1) code.push(...set(j + 1, values[j] ?? 0));
    code.push(...syscall, 0x48, 0x89, 0x84, 0x24, ...littleEndian(i * 8, 4));
  }
  code.push(...set(0, requireCallNumber("write", "x64")), ...set(1, 1), 0x48, 0x89, 0xe6);
  code.push(...set(3, attempts.length * 8), ...syscall);
  code.push(...set(0, requireCallNumber("exit", "x64")), ...set(1, 0), ...syscall);
  return new Uint8Array(code);
}

function codeArm64(attempts: readonly Attempt[]): Uint8Array {
  const words: number[] = [];
  const set = (register: number, value: number): void => {
    for (let half = 0; half < 4; half += 1) {
      const part = Math.floor(value / 2 ** (16 * half)) % 65536;
      words.push((half === 0 ? 0xd2800000 : 0xf2800000 | (half << 21)) | (part << 5) | register);
    }
  };
  const stack = 31;
  const syscall = 0xd4000001;
  words.push(0xd1000000 | ((attempts.length * 16) << 10) | (stack << 5) | stack);
  for (const [i, [call, ...values]] of attempts.entries()) {
    set(8, requireCallNumber(call, "arm64"));
    for (let j = 0; j < 6; j += 1) set(j, values[j] ?? 0);
    words.push(syscall, 0xf9000000 | (i << 10) | (stack << 5));
  }
  set(8, requireCallNumber("write", "arm64"));
  set(0, 1);
  words.push(0x910003e1);
  set(2, attempts.length * 8);
  words.push(syscall);
  set(8, requireCallNumber("exit", "arm64"));
  set(0, 0);
  words.push(syscall);
  return new Uint8Array(words.flatMap((word) => littleEndian(word >>> 0, 4)));
}

export interface Retest {
  /** Jobs between two self-tests, counting the first self-test; 100 by default. */
  readonly jobsMax?: number;
  /** Told of each self-test that fails. */
  readonly failed?: (refusal: SandboxRefusal) => void;
}

/** A job never starts on a self-test older than this. */
const ageMsMax = 600_000;

/**
 * Repeats the self-test during operation, because an update of the machine can weaken the sandbox.
 * @param test has just passed.
 * @param end kills every job, so a self-test that fails afterwards is not reported.
 * @returns the sandbox, which starts nothing after a failed self-test until another one passes.
 */
export function withRetests(
  sandbox: Required<Pick<Sandbox, "run" | "prepare">>,
  test: () => Promise<SandboxRefusal | null>,
  { jobsMax = 100, failed }: Retest,
  end: AbortSignal,
): Required<Pick<Sandbox, "run" | "prepare" | "isAvailable">> {
  let [jobs, testedAt] = [0, performance.now()];
  let hasPassed = true;
  let testing: Promise<string | null> | null = null;

  async function testAgain(): Promise<string | null> {
    try {
      const refusal = await test();
      hasPassed = refusal === null;
      if (refusal === null) [jobs, testedAt] = [0, performance.now()];
      else if (!end.aborted) failed?.(refusal);
      return refusal?.because ?? null;
    } finally {
      testing = null;
    }
  }

  /** Why no job may start; null when one may. */
  async function objection(): Promise<string | null> {
    const isDue = jobs >= jobsMax || performance.now() - testedAt > ageMsMax;
    const because = isDue ? await (testing ??= testAgain()) : null;
    jobs += 1;
    return because;
  }

  return {
    isAvailable: () => hasPassed,
    async run(job) {
      const because = await objection();
      return because === null ? sandbox.run(job) : { kind: "unavailable", because };
    },
    async prepare(project, signal) {
      const because = await objection();
      return because === null ? sandbox.prepare(project, signal) : no({ because, lasting: false });
    },
  };
}
