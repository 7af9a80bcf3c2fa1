// How each kind of server is set up and started. Workflows are written for the official Docker
// images, so a service's values mean here what they mean there.
import { existsSync, readFileSync } from "node:fs";
import type { Service } from "../../../core/recipe/recipe.ts";
import type { Server, ServerStep } from "./server.ts";

/** One service, and its paths inside the sandbox. */
interface Site {
  readonly service: Service;
  readonly port: number;
  /** No earlier service of the recipe has this kind. */
  readonly isFirst: boolean;
  readonly bin: string;
  readonly data: string;
  /** The folder that holds its `files`. */
  readonly settings: string;
}

interface Setup extends Omit<Server, "name" | "port" | "folder"> {
  readonly files: Readonly<Record<string, string>>;
  /** Those of its files that it must find at another path. */
  readonly placed?: Readonly<Record<string, string>>;
}

interface Kind {
  readonly name: string;
  readonly port: number;
  /** Its package on conda-forge. */
  readonly main: string;
  /** The version that serves when an older one is asked for. */
  readonly oldest?: string;
  /** Packages that it needs beside that one. */
  readonly packages: readonly string[];
  /** The programs that jobs get on PATH. Its libraries' programs would hide those of the host. */
  readonly clients: readonly string[];
  /** A variable that they need, as `NAME=value`. */
  readonly clientEnv?: string;
  setUp(site: Site): Setup;
}

const preload = "/opt/services/common/preload.so";
export const mysqlSocket = "/tmp/mysql.sock";

const runStep = (...command: string[]) => ({ kind: "run", anyOf: [command] }) as const;
const toHex = (text: string): string => Buffer.from(text).toString("hex");

/**
 * initdb would put the name into SQL without quoting it; psql quotes its variables. No role can
 * rename itself, so a second one does it.
 */
const nameSuperuser = `
  CREATE ROLE quorum_second SUPERUSER;
  SET SESSION AUTHORIZATION quorum_second;
  ALTER ROLE quorum_first RENAME TO :"user";
  SET SESSION AUTHORIZATION :"user";
  DROP ROLE quorum_second;
  ALTER ROLE :"user" PASSWORD :'password';
`;

function setUpPostgres({ service, port, bin, data, settings }: Site): Setup {
  const user = service.user || "postgres";
  const password = service.password ?? "";
  const databases = new Set(service.databases?.length ? service.databases : [user]);
  const cluster = `${data}/cluster`;
  const initdb = [`${bin}/initdb`, `-D${cluster}`, "-Uquorum_first", "-EUTF8", "--no-sync"];
  const connection = ["--host=/tmp", `--port=${port}`];
  const psql = [`${bin}/psql`, ...connection, "-Uquorum_first", "-dpostgres", "-vON_ERROR_STOP=1"];
  // The image sorts text as en_US does. Few hosts have that locale, but many have its source.
  // Otherwise ICU's comes closest, which only some builds have.
  const localedef = ["/usr/bin/localedef", "-ien_US", "-fUTF-8", `${data}/en_US.utf8`];
  const locales = [
    ["--locale=en_US.utf8"],
    ["--locale=C.UTF-8", "--locale-provider=icu", "--icu-locale=en-US"],
    ["--locale=C.UTF-8"],
    ["--locale=C"],
  ];
  const options = {
    port,
    listen_addresses: "*",
    unix_socket_directories: "/tmp",
    hba_file: `${settings}/pg_hba.conf`,
    // The memory limit counts shared pages once for each connection that has touched them.
    shared_buffers: "32MB",
    // Both the data and /dev/shm are held in memory, but only 64 MiB of the latter.
    dynamic_shared_memory_type: "mmap",
    max_wal_size: "128MB",
    fsync: "off",
    full_page_writes: "off",
  };
  return {
    // `md5` also accepts SCRAM, if the version stores passwords that way.
    files: {
      "pg_hba.conf": ["all", "replication"]
        .map((to) => `local ${to} all trust\nhost ${to} all all ${password ? "md5" : "trust"}\n`)
        .join(""),
    },
    command: [
      `${bin}/postgres`,
      `-D${cluster}`,
      ...Object.entries(options).map(([name, value]) => `--${name}=${value}`),
    ],
    env: { LD_PRELOAD: preload, LOCPATH: data },
    readyText: "ready to accept connections",
    stopSignal: "SIGINT",
    locks: [`${cluster}/postmaster.pid`, `/tmp/.s.PGSQL.${port}.lock`],
    beforeStart: [
      { kind: "run", anyOf: [localedef, ["/bin/true"]] },
      { kind: "run", anyOf: locales.map((locale) => [...initdb, ...locale]) },
    ],
    afterStart: [
      {
        ...runStep(...psql, "-q", `-vuser=${user}`, `-vpassword=${password}`),
        input: nameSuperuser,
      },
      ...[...databases]
        .filter((name) => !["postgres", "template0", "template1"].includes(name))
        .map((name) => runStep(`${bin}/createdb`, ...connection, `--username=${user}`, "--", name)),
    ],
  };
}

/** Values reach MySQL in hexadecimal, and the server itself quotes them. */
function writeMysqlAccounts({
  user,
  password = "",
  rootPassword,
  databases = [],
}: Service): string {
  const text = (value: string) => `CONVERT(X'${toHex(value)}' USING utf8mb4)`;
  const quoted = (value: string) => `QUOTE(${text(value)})`;
  const named = (value: string) => `'\`', REPLACE(${text(value)}, '\`', '\`\`'), '\`'`;
  // In a grant, a database's name is a pattern.
  const granted = (value: string) => named(value.replaceAll(/[\\_%]/gu, String.raw`\$&`));
  const root = quoted(rootPassword ?? password);
  const account = user && user !== "root" ? quoted(user) : null;
  const statements = [
    ...databases.map((name) => `'CREATE DATABASE IF NOT EXISTS ', ${named(name)}`),
    ...(account === null
      ? []
      : [
          `'CREATE USER ', ${account}, ' IDENTIFIED BY ', ${quoted(password)}`,
          ...databases.map((name) => `'GRANT ALL ON ', ${granted(name)}, '.* TO ', ${account}`),
        ]),
    `'CREATE USER root IDENTIFIED BY ', ${root}`,
    "'GRANT ALL ON *.* TO root WITH GRANT OPTION'",
    `'ALTER USER root@localhost IDENTIFIED BY ', ${root}`,
  ];
  return statements
    .map((parts) => `SET @text = CONCAT(${parts}); PREPARE step FROM @text; EXECUTE step;\n`)
    .join("");
}

function setUpMysql({ service, port, isFirst, bin, data }: Site): Setup {
  const socket = isFirst ? mysqlSocket : `/tmp/mysql-${port}.sock`;
  const mysqld = [
    [`${bin}/mysqld`, "--no-defaults", `--basedir=${bin}/..`, `--datadir=${data}`],
    ["--skip-log-bin", "--performance-schema=OFF", "--innodb-use-native-aio=OFF"],
    ["--innodb-flush-method=nosync", "--innodb-flush-log-at-trx-commit=2"],
    ["--innodb-doublewrite=OFF", "--loose-innodb-redo-log-capacity=16M"],
    // conda-forge begins at 8.0, whose way to check passwords the clients of 5.7 do not know.
    Number.parseInt(service.version ?? "", 10) < 8
      ? ["--loose-default-authentication-plugin=mysql_native_password"]
      : [],
  ].flat();
  const client = [
    `${bin}/mysql`,
    "--no-defaults",
    `--socket=${socket}`,
    "--user=root",
    "--default-character-set=utf8mb4",
    "mysql",
  ];
  // Django, for one, converts times with these tables.
  const loadZones = '"$0" /usr/share/zoneinfo 2>/dev/null | "$@"';
  return {
    files: {},
    command: [
      mysqld,
      [`--port=${port}`, `--socket=${socket}`, `--pid-file=${data}/pid`],
      ["--skip-name-resolve", "--loose-mysqlx=OFF"],
    ].flat(),
    env: {},
    readyText: "mysqld: ready for connections",
    stopSignal: "SIGTERM",
    locks: [`${socket}.lock`],
    beforeStart: [runStep(...mysqld, "--initialize-insecure")],
    afterStart: [
      runStep("/bin/sh", "-c", loadZones, `${bin}/mysql_tzinfo_to_sql`, ...client),
      { ...runStep(...client), input: writeMysqlAccounts(service) },
    ],
  };
}

function setUpRedis({ service: { user, password }, port, bin, data, settings }: Site): Setup {
  const quoted = (value: string) => `"${toHex(value).replaceAll(/../gu, String.raw`\x$&`)}"`;
  const isOwnUser = user && user !== "default";
  const lines = [
    `port ${port}`,
    `dir ${data}`,
    "protected-mode no",
    // With a point to save at, it also saves when it is stopped, which a workspace relies on.
    "save 3600 1",
    ...(password ? [`requirepass ${quoted(password)}`] : []),
    ...(isOwnUser
      ? [`user ${quoted(user)} on ${password ? quoted(`>${password}`) : "nopass"} ~* &* +@all`]
      : []),
  ];
  return {
    files: { "redis.conf": `${lines.join("\n")}\n` },
    command: [`${bin}/redis-server`, `${settings}/redis.conf`],
    env: {},
    readyText: "ready to accept connections",
    stopSignal: "SIGTERM",
    locks: [],
    beforeStart: [],
    afterStart: [],
  };
}

/** Newer versions come without a shell, so this command is written in its wire protocol. */
function createMongoRoot(user: string, password: string): ServerStep {
  const int32 = (value: number) => Buffer.from(Int32Array.of(value).buffer).toString("hex");
  const sized = (hex: string, extraBytes: number) => int32(hex.length / 2 + extraBytes) + hex;
  const text = (name: string, value: string) =>
    `02${toHex(name)}00${sized(`${toHex(value)}00`, 0)}`;
  const document = (...fields: string[]) => sized(`${fields.join("")}00`, 4);
  const command = document(
    text("createUser", user),
    text("pwd", password),
    `04${toHex("roles")}00${document(text("0", "root"))}`,
    text("$db", "admin"),
  );
  // OP_MSG: the request's id, no earlier request, the operation, no flags, and one section.
  const message = sized(`${[1, 0, 2013, 0].map(int32).join("")}00${command}`, 4);
  // The field `ok` with the floating-point number 1.
  return { kind: "send", message, success: `01${toHex("ok")}00000000000000f03f` };
}

function setUpMongo({ service: { user, password }, port, bin, data }: Site): Setup {
  // Its allocator aborts without the numbers of the processors, and jobs have no /sys.
  const processors = "/sys/devices/system/cpu/possible";
  return {
    files: { processors: existsSync(processors) ? readFileSync(processors, "utf8") : "0-1023\n" },
    placed: { processors },
    command: [
      [`${bin}/mongod`, `--dbpath=${data}`, `--port=${port}`, "--bind_ip_all"],
      existsSync("/proc/net/if_inet6") ? ["--ipv6"] : [],
      // Until it has a user, it lets a client on the same machine create one.
      user && password ? ["--auth"] : [],
      ["--wiredTigerCacheSizeGB=0.25", "--setParameter=diagnosticDataCollectionEnabled=false"],
      // It would reserve 300 MB for its journal.
      ["--wiredTigerEngineConfigString=log=(file_max=10MB,prealloc=false)"],
    ].flat(),
    env: { LD_PRELOAD: preload },
    readyText: "waiting for connections",
    stopSignal: "SIGTERM",
    locks: [],
    beforeStart: [],
    afterStart: user && password ? [createMongoRoot(user, password)] : [],
  };
}

export const serviceKinds: Readonly<Record<Service["kind"], Kind>> = {
  postgres: {
    name: "PostgreSQL",
    port: 5432,
    main: "postgresql",
    // Older ones need System V semaphores, which the seccomp filter refuses.
    oldest: "10",
    // Its older builds do not ask for the time zones that they need.
    packages: ["tzdata"],
    clients: [
      ["psql", "createdb", "createuser", "dropdb", "dropuser", "reindexdb", "vacuumdb"],
      ["pg_isready", "pg_dump", "pg_dumpall", "pg_restore", "pgbench"],
    ].flat(),
    setUp: setUpPostgres,
  },
  mysql: {
    name: "MySQL",
    port: 3306,
    main: "mysql-server",
    oldest: "8.0",
    packages: ["mysql-client"],
    clients: ["mysql", "mysqladmin", "mysqldump", "mysqlimport", "mysql_tzinfo_to_sql"],
    setUp: setUpMysql,
  },
  redis: {
    name: "Redis",
    port: 6379,
    main: "redis-server",
    packages: [],
    clients: ["redis-cli"],
    setUp: setUpRedis,
  },
  mongodb: {
    name: "MongoDB",
    port: 27017,
    main: "mongodb",
    packages: [],
    clients: ["mongo"],
    clientEnv: `LD_PRELOAD=${preload}`,
    setUp: setUpMongo,
  },
};
