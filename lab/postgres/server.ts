// A private PostgreSQL server in a temporary folder, from the installed programs.
import { execFile, execFileSync } from "node:child_process";
import { randomBytes } from "node:crypto";
import { chownSync, globSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, dirname, join } from "node:path";
import { promisify } from "node:util";
import { freePort } from "../cluster/ports.ts";

export interface PostgresServer {
  readonly port: number;
  /** Creates an empty database, or a copy of the unused one at `template`. @returns its URL. */
  create(template?: string): Promise<string>;
  /** Ends the server as a crash would: the next start recovers from its log. */
  crash(): Promise<void>;
  start(): Promise<void>;
  /** Ends the server and deletes its folder. */
  remove(): Promise<void>;
}

const places = ["/usr/lib/postgresql/*/bin", ...(process.env["PATH"] ?? "").split(delimiter)];
const [initdb] = places.flatMap((folder) => globSync(join(folder, "initdb")));

/** The folder of initdb, pg_dump and the others; null if no server is installed. */
export const postgresPrograms = initdb === undefined ? null : dirname(realpathSync(initdb));

const password = randomBytes(12).toString("hex");
/** The first server's new data as an archive. Unpacking it takes a tenth of the time of initdb. */
let pristine: Buffer | undefined;

/** @param more settings of the server, such as `fsync=off`. */
export async function startPostgres(more: readonly string[] = []): Promise<PostgresServer> {
  if (postgresPrograms === null) throw new Error("Install PostgreSQL: apt install postgresql");
  const folder = mkdtempSync(join(tmpdir(), "quorum-postgres-"));
  const [data, secret] = [join(folder, "data"), join(folder, "password")];
  const user = unprivileged();
  if (user) chownSync(folder, user.uid, user.gid);
  const env = { PGPASSWORD: password, LC_ALL: "C" };
  const run = (program: string, ...args: string[]) =>
    promisify(execFile)(join(postgresPrograms, program), args, { ...user, cwd: folder, env });
  const port = await freePort();
  const settings = [`-h 127.0.0.1 -p ${port} -k ''`, "max_connections=200", ...more].join(" -c ");
  const start = () => run("pg_ctl", "-D", data, "-l", join(folder, "log"), "-o", settings, "start");
  const crash = () => run("pg_ctl", "-D", data, "-m", "immediate", "stop");
  if (pristine) execFileSync("tar", ["-xf", "-"], { ...user, cwd: folder, input: pristine });
  else {
    writeFileSync(secret, password);
    await run("initdb", data, "-Uquorum", "-EUTF8", "-Ascram-sha-256", "-N", "--pwfile", secret);
    pristine = execFileSync("tar", ["-cf", "-", "data"], { cwd: folder, maxBuffer: Infinity });
  }
  await start();
  return {
    port,
    async create(template) {
      const name = `quorum_${randomBytes(6).toString("hex")}`;
      const from = template === undefined ? [] : ["-T", new URL(template).pathname.slice(1)];
      await run("createdb", "-h", "127.0.0.1", "-p", String(port), "-Uquorum", ...from, name);
      return `postgres://quorum:${password}@127.0.0.1:${port}/${name}`;
    },
    crash: async () => {
      await crash();
    },
    start: async () => {
      await start();
    },
    async remove() {
      await crash().catch(() => {});
      rmSync(folder, { recursive: true, force: true });
    },
  };
}

/** PostgreSQL refuses to run as root. */
function unprivileged(): { readonly uid: number; readonly gid: number } | undefined {
  if (process.getuid?.() !== 0) return undefined;
  const id = (flag: string): number => Number(execFileSync("id", [flag, "nobody"]));
  return { uid: id("-u"), gid: id("-g") };
}
