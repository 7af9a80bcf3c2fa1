// Starts programs from small shells that stay: forking a large Node process takes 10 ms, which is
// several times what most of git's commands take.
import { spawn, type ChildProcessWithoutNullStreams } from "node:child_process";
import { randomUUID } from "node:crypto";
import { rmSync, writeFileSync } from "node:fs";
import { Socket } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Readable } from "node:stream";

interface Launch {
  readonly cwd: string;
  readonly env: Readonly<Record<string, string>>;
  readonly input: string | Uint8Array;
}

type Shell = ChildProcessWithoutNullStreams;

/** Each shell runs one program at a time, and ends when this process closes its input. */
const idle = new Set<Shell>();
const idleMax = 8;

/** Runs a program to its end. Rejects when it cannot be started. */
export async function launch(words: readonly string[], { cwd, env, input }: Launch) {
  const mark = randomUUID();
  const file = input.length > 0 ? join(tmpdir(), `forge-input-${mark}`) : null;
  const variables = Object.entries(env).map(([name, value]) => quoted(`${name}=${value}`));
  const script =
    `(cd ${quoted(cwd)} || exit 127; export ${variables.join(" ")}; ` +
    `exec ${words.map(quoted).join(" ")} <${quoted(file ?? "/dev/null")})\n` +
    `printf %03d${mark} $? >&2; printf ${mark}\n`;
  if (file) writeFileSync(file, input, { flag: "wx", mode: 0o600 });
  try {
    const [out, said] = await runInShell(script, mark);
    const [err, code] = [said.subarray(0, -3).toString(), Number(said.subarray(-3).toString())];
    if (code === 126 || code === 127) throw new Error(err);
    return { code, out, err };
  } finally {
    if (file) rmSync(file, { force: true });
  }
}

function quoted(word: string): string {
  if (word.includes("\0")) throw new Error("An argument has a zero byte");
  return `'${word.replaceAll("'", String.raw`'\''`)}'`;
}

async function runInShell(script: string, mark: string): Promise<[Buffer, Buffer]> {
  const [shell = openShell()] = idle;
  idle.delete(shell);
  const handles = [shell, ...shell.stdio.filter((pipe) => pipe instanceof Socket)];
  for (const one of handles) one.ref();
  shell.stdin.write(script);
  const outputs = await Promise.all([readUpTo(shell.stdout, mark), readUpTo(shell.stderr, mark)]);
  // A shell that nobody waits for must not keep this process from ending.
  for (const one of handles) one.unref();
  if (idle.size < idleMax) idle.add(shell);
  else shell.stdin.end();
  return outputs;
}

function openShell(): Shell {
  const shell = spawn("/bin/sh", { cwd: "/", env: {} });
  // Its outputs close in either case, which tells whoever waits.
  for (const one of [shell, shell.stdin]) one.on("error", () => undefined);
  shell.on("exit", () => idle.delete(shell));
  // Ctrl-C ends the program, but leaves the shell for the work that follows it.
  shell.stdin.write("trap : INT\n");
  return shell;
}

function readUpTo(stream: Readable, mark: string): Promise<Buffer> {
  const chunks: Buffer[] = [];
  let tail = "";
  return new Promise((resolve, reject) => {
    const fail = (): void => reject(new Error("The shell has ended"));
    const take = (chunk: Buffer): void => {
      chunks.push(chunk);
      tail = (tail + chunk.subarray(-mark.length).toString("latin1")).slice(-mark.length);
      if (tail !== mark) return;
      stream.off("data", take).off("close", fail);
      resolve(Buffer.concat(chunks).subarray(0, -mark.length));
    };
    stream.on("data", take).on("close", fail);
  });
}
