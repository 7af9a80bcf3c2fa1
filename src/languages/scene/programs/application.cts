// Starts the application of a scene, and carries its data from today's code to any version.
const { spawn, spawnSync }: typeof import("node:child_process") = require("node:child_process");
const fs: typeof import("node:fs") = require("node:fs");
const { connect }: typeof import("node:net") = require("node:net");
const {
  setTimeout: sleep,
}: typeof import("node:timers/promises") = require("node:timers/promises");

/** The fields of src/features/application/settings.ts that are needed here. */
interface Recipe {
  readonly start: string;
  readonly port: number;
  readonly seed?: string;
  readonly login?: string;
  readonly data?: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
}

const recipe: Recipe = JSON.parse(fs.readFileSync(".quorum-scene/application.json", "utf8"));
const env = { ...process.env, ...recipe.env };
const [log, services] = ["/tmp/application.log", "/tmp/.services"];
const startLimitMs = 120_000;
const dataBytesMax = 20e6;

/** Throws with the end of the output if the command fails. */
function sh(command: string, ...words: readonly string[]): string {
  // A process that it leaves behind would hold a pipe open.
  const output = fs.openSync("/tmp/.quorum-output", "w");
  const { status } = spawnSync("bash", ["-ec", command, "bash", ...words], {
    env,
    stdio: ["ignore", output, output],
  });
  fs.closeSync(output);
  const text = fs.readFileSync("/tmp/.quorum-output", "utf8").trim();
  if (status === 0) return text;
  throw new Error(`exit code ${status}: ${text.slice(-1500)}`);
}

/** A database is copied only while it is stopped. */
function withoutServices(work: () => void): void {
  const has = fs.existsSync(services);
  if (has) sh("quorum-services stop");
  work();
  if (has) sh("quorum-services start");
}

const listens = (host: string) =>
  new Promise<boolean>((resolve) => {
    const socket = connect(recipe.port, host, () => resolve(Boolean(socket.destroy())));
    socket.on("error", () => resolve(false));
  });

/** @returns a function that stops it. Throws with the end of its log if it does not listen. */
async function start(): Promise<() => Promise<void>> {
  const output = fs.openSync(log, "a");
  const child = spawn("bash", ["-ec", recipe.start], {
    env,
    detached: true,
    stdio: ["ignore", output, output],
  });
  const deadline = performance.now() + startLimitMs;
  const isUp = async () => (await listens("127.0.0.1")) || listens("::1");
  while (!(await isUp())) {
    const hasFailed = Boolean(child.exitCode ?? child.signalCode);
    if (hasFailed || performance.now() > deadline) {
      const end = fs.readFileSync(log, "utf8").trim().slice(-1200);
      // Its first words repeat src/core/comparison/scene.ts.
      const how = `on port ${recipe.port} after \`${recipe.start.slice(0, 300)}\``;
      throw new Error(`The application does not listen ${how}:\n${end}`);
    }
    await sleep(25);
  }
  return async () => {
    const signal = (name: string) => spawnSync("bash", ["-c", `kill -${name} -- -${child.pid}`]);
    signal("TERM");
    // A server may close its port before it has saved its data.
    for (let tries = 0; tries < 200 && signal("0").status === 0; tries += 1) await sleep(25);
  };
}

/** @returns the archive of all data. */
async function seed(): Promise<Buffer> {
  const stop = await start();
  if (recipe.seed) sh(recipe.seed);
  await stop();
  const missing = recipe.data?.find((path) => !fs.existsSync(path));
  if (missing) throw new Error(`data: ${missing} does not exist after the seed.`);
  // SQLite keeps its latest changes beside its file.
  const paths = [services, ...(recipe.data ?? []).flatMap((path) => [path, `${path}-wal`])];
  const archive = "/tmp/.quorum-data.tgz";
  const pack = `tar -cPSf - -T /dev/null -- "$@" | gzip -1 >${archive}`;
  withoutServices(() => sh(pack, ...paths.filter((path) => fs.existsSync(path))));
  const { size } = fs.statSync(archive);
  if (size <= dataBytesMax) return fs.readFileSync(archive);
  throw new Error(
    `The demo data has ${Math.ceil(size / 1e6)} MB when it is compressed, and the limit is ` +
      `${dataBytesMax / 1e6} MB. Seed less, and leave caches and build output out of \`data\`.`,
  );
}

function restore(): void {
  const unpack = `rm -rf ${services}; tar -xzPf .quorum-scene/data`;
  withoutServices(() => sh(unpack));
}

module.exports = { recipe, sh, start, seed, restore };

export type Application = {
  recipe: Recipe;
  sh: typeof sh;
  start: typeof start;
  seed: typeof seed;
  restore: typeof restore;
};
