// Runs a shell script and prints its rows. Each row is a process of its own, so one that hangs is
// killed alone, and the script's set-up and servers never have to start again.
const { spawn, spawnSync }: typeof import("node:child_process") = require("node:child_process");
const { createHash }: typeof import("node:crypto") = require("node:crypto");
const fs: typeof import("node:fs") = require("node:fs");
const { Socket }: typeof import("node:net") = require("node:net");
const path: typeof import("node:path") = require("node:path");

// These repeat src/languages/scripts.ts.
const mark = "@@quorum-row ";
const rowsMax = 60;
const timedOut = "did not end in time";
const crashed = "crashed the process";

const setupLimitMs = 300_000;
const rowFactor = Number(process.env["QUORUM_ROW_FACTOR"] ?? 1);
const rowLimitMs = 10_000 * rowFactor;
/** After two rows have hung, more are likely to. */
const shortLimitMs = 4000 * rowFactor;
const outputMaxBytes = 20e6;
const memoryMaxPages = 250_000;

const scratch = fs.mkdtempSync("/tmp/.quorum-shell-");

/** Processes and their files can vanish at any moment. */
function attempt<Value>(action: () => Value): Value | undefined {
  try {
    return action();
  } catch {
    return undefined;
  }
}

const read = (file: string) => attempt(() => fs.readFileSync(file, "utf8"));
const list = (folder: string) => attempt(() => fs.readdirSync(folder)) ?? [];
const digest = (data: string | Buffer) =>
  createHash("sha256").update(data).digest("hex").slice(0, 12);

function say(kind: string, text: string): void {
  const short = text.length > 2400 ? text.slice(0, 2400) + digest(text) : text;
  console.log(`${mark}${kind} ${JSON.stringify(short)}`);
}

/** A process with its descendants, and with its session if it leads one. */
function listFamily(root: number | undefined) {
  const all = list("/proc")
    .filter((name) => /^\d/u.test(name))
    .map((name) => {
      const stat = read(`/proc/${name}/stat`)?.split(") ").pop()?.split(" ").map(Number) ?? [];
      return { pid: Number(name), parent: stat[1], session: stat[3], pages: stat[21] ?? 0 };
    });
  const family = new Set(all.filter(({ pid, session }) => pid === root || session === root));
  for (const { pid } of family) for (const one of all) if (one.parent === pid) family.add(one);
  return [...family];
}

function killFamily(root: number | undefined): void {
  for (const { pid } of listFamily(root)) attempt(() => process.kill(pid, "SIGKILL"));
}

/** The nanoseconds that each thread of the script has run, and has waited for a processor. */
const readThreads = () =>
  listFamily(bash.pid).flatMap(({ pid }) =>
    list(`/proc/${pid}/task`).flatMap((id) => {
      const times = read(`/proc/${pid}/task/${id}/schedstat`)?.split(" ").map(Number);
      return times ? [[id, times] as const] : [];
    }),
  );

/** Milliseconds from now, without waits for a processor: a busy machine gives the same rows. */
function startClock(): () => number {
  const [first, last] = [new Map(readThreads()), new Map<string, readonly number[]>()];
  const start = performance.now();
  const spent = (column: number) =>
    [...last].map(([id, times]) => ((times[column] ?? 0) - (first.get(id)?.[column] ?? 0)) / 1e6);
  return () => {
    const passed = performance.now() - start;
    for (const [id, times] of readThreads()) last.set(id, times);
    // Threads can wait at the same time, so the busiest one sets a lower bound.
    return Math.max(0, passed - spent(1).reduce((a, b) => a + b, 0), ...spent(0));
  };
}

const unwatched =
  /^(?:\.quorum-.*|\.git|\.gradle|\.?venv|node_modules|__pycache__|hsperfdata_.*)$/u;

/** The files at or below a path, each with what a write changes. Tools' caches are left out. */
function listFiles(file: string): readonly (readonly [string, string])[] {
  const stat = attempt(() => fs.lstatSync(file));
  if (stat?.isFile()) return [[file, `${stat.ctimeMs} ${stat.size}`]];
  const names = stat?.isDirectory() ? list(file) : [];
  if (names.includes("CACHEDIR.TAG")) return [];
  return names.flatMap((name) => (unwatched.test(name) ? [] : listFiles(path.join(file, name))));
}

function openRow(label: string, pid: number, folder: string) {
  for (const name of ["output", "value", "headers"]) {
    fs.rmSync(`${scratch}/${name}`, { force: true });
  }
  const watched = [folder, ...(label.match(/\/tmp\/[\w./-]+/gu) ?? [])];
  return { pid, folder, watched, files: new Map(watched.flatMap(listFiles)), isLate: false };
}

type Row = ReturnType<typeof openRow>;

function describeFiles({ folder, watched, files }: Row): readonly string[] {
  const after = new Map(watched.flatMap(listFiles));
  // What is still open, such as a log, is the work of a server.
  const held = listFamily(bash.pid).flatMap(({ pid }) =>
    list(`/proc/${pid}/fd`).map((fd) => attempt(() => fs.readlinkSync(`/proc/${pid}/fd/${fd}`))),
  );
  return [...new Set([...files.keys(), ...after.keys()])]
    .filter((file) => files.get(file) !== after.get(file) && !held.includes(file))
    .map((file) => {
      const name = file.replace(`${folder}/`, "");
      if (!after.has(file)) return `deletes ${name}`;
      const bytes = attempt(() => fs.readFileSync(file)) ?? Buffer.alloc(0);
      return `writes ${name}: ${describeBytes(bytes)}`;
    });
}

function describeBytes(bytes: Buffer): string {
  const text = bytes.subarray(0, 1e6).toString();
  // Bash names the line of the runtime in its errors.
  const shown = JSON.stringify(text.replace(/^\S*\.quorum-\S+ (?:eval: )?line \d+: /gmu, ""));
  const isText = Buffer.from(text).equals(bytes) && (bytes.length < 200 || !bytes.includes(0));
  return isText ? shown : `${bytes.length} bytes (digest ${digest(bytes)})`;
}

function describeResult(ended: Row, code: number): string {
  if (ended.isLate) return timedOut;
  // A shell reports a signal as 128 plus its number. Programs also use 129 for wrong usage.
  if (code > 129 && code < 160) return crashed;
  const status = read(`${scratch}/headers`)
    ?.match(/(?<=^HTTP\/\S+ )\d+/gmu)
    ?.pop();
  const output = attempt(() => fs.readFileSync(`${scratch}/output`));
  const parts = [
    code !== 0 && `exits with code ${code}`,
    status && `HTTP ${status}`,
    read(`${scratch}/value`),
    output?.length && `prints ${describeBytes(output)}`,
    // A client does not see the files of the server.
    ...(status ? [] : describeFiles(ended)),
  ];
  return parts.filter(Boolean).join(", ") || "prints nothing";
}

/** A loop that allocates or prints must be stopped before the sandbox stops the whole job. */
const isTooLarge = ({ pid }: Row): boolean =>
  listFamily(pid).some(({ pages }) => pages > memoryMaxPages) ||
  (attempt(() => fs.statSync(`${scratch}/output`).size) ?? 0) > outputMaxBytes;

const bash = spawn("bash", [`${__dirname}/runtime.sh`, process.execPath, scratch], {
  detached: true,
  stdio: ["ignore", "pipe", "pipe", "pipe"],
});
let row: Row | null = null;
let clock = startClock();
let [rows, timeouts, noise, unread] = [0, 0, "", ""];

/** Collects the markers of coverage that ran. */
function collectMarkers(number: number): void {
  const hook = process.env["QUORUM_AT_ROW"];
  if (hook) spawnSync("/bin/sh", ["-c", hook, "sh", String(number)]);
}

function receive([kind, text = "", pid, folder = ""]: readonly string[]): void {
  if (kind === "input" && rows === rowsMax) {
    noise += `\nOnly the first ${rowsMax} rows are kept.`;
    say("end", "");
    killFamily(bash.pid);
  } else if (kind === "input") {
    rows += 1;
    collectMarkers(0);
    say("input", text);
    row = openRow(text, Number(pid), folder);
  } else if (row) {
    say("ms", clock().toFixed(1));
    say("result", describeResult(row, Number(text)));
    collectMarkers(rows);
    if (row.isLate) timeouts += 1;
    row = null;
  }
  clock = startClock();
}

const channel = bash.stdio[3];
if (channel instanceof Socket) {
  // The script may be killed before it reads an answer.
  channel.on("error", () => {});
  channel.setEncoding("utf8").on("data", (chunk: string) => {
    const fields = (unread + chunk).split("\0");
    while (fields.length > 4) {
      receive(fields.splice(0, 4));
      channel.write("\n");
    }
    unread = fields.join("\0");
  });
}

for (const stream of [bash.stdout, bash.stderr]) {
  stream?.setEncoding("utf8").on("data", (chunk: string) => (noise = (noise + chunk).slice(-8000)));
}

const timer = setInterval(() => {
  if (row && (clock() > (timeouts < 2 ? rowLimitMs : shortLimitMs) || isTooLarge(row))) {
    row.isLate = true;
    killFamily(row.pid);
  } else if (!row && clock() > setupLimitMs) {
    noise += `\nThe script ${timedOut}.`;
    killFamily(bash.pid);
  }
}, 50);

bash.on("exit", (code) => {
  clearInterval(timer);
  killFamily(bash.pid);
  if (row) say("result", crashed);
  if (code === 0) say("end", "");
  // A daemon that left the session may hold the pipes open. It ends with the sandbox.
  setTimeout(() => bash.stdio.forEach((stream) => stream?.destroy()), 500).unref();
});
bash.on("close", () => {
  console.log(noise);
  fs.rmSync(scratch, { recursive: true, force: true });
});
