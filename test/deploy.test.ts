// Every variable, port, path and command in the Dockerfile and in deploy/ exists in Quorum.
import { existsSync, readFileSync } from "node:fs";
import { basename, dirname } from "node:path";
import { describe, expect, it } from "vitest";
import { parse, parseAllDocuments } from "yaml";
import { z } from "zod";
import { services } from "../scripts/deploy/compose.ts";
import { githubVariables } from "../src/adapters/github/settings.ts";
import { startRefusal } from "../src/adapters/sandbox/unavailable-reasons.ts";
import { fileVariables } from "../src/cli/secrets.ts";
import { verb as start } from "../src/cli/verbs/start.ts";
import { readProcess, variables as ofProcess } from "../src/service/settings.ts";

const read = (path: string): string => readFileSync(path, "utf8");
const pairs = (texts: readonly string[]): Record<string, string> =>
  Object.fromEntries(texts.map((text) => text.split("=")));
const strings = z.array(z.string());

const dockerfile = read("Dockerfile");
const imageEnv = pairs(/^ENV (.*)/m.exec(dockerfile)?.[1]?.split(" ") ?? []);
const known = [
  ...Object.keys({ ...githubVariables, ...ofProcess }),
  ...fileVariables.map((name) => `${name}_FILE`),
  "HOME",
];

const probe = z.object({ httpGet: z.object({ path: z.string(), port: z.string() }) });
const container = z.object({
  args: strings,
  env: z.array(z.object({ name: z.string(), value: z.string() })).default([]),
  ports: z.array(z.object({ name: z.string(), containerPort: z.number() })),
  startupProbe: probe,
  livenessProbe: probe,
  readinessProbe: probe,
  securityContext: z.record(z.string(), z.unknown()),
  volumeMounts: z.array(z.object({ name: z.string(), mountPath: z.string() })),
});
const secret = z.object({ items: z.array(z.object({ path: z.string() })) });
const pod = z.object({
  securityContext: z.object({ runAsUser: z.number(), runAsGroup: z.number() }),
  containers: z.tuple([container]),
  volumes: z.array(z.object({ secret: secret.optional() })),
});
const [{ literals }] = z
  .object({ configMapGenerator: z.tuple([z.object({ literals: strings })]) })
  .parse(parse(read("deploy/kubernetes/kustomization.yml"))).configMapGenerator;

function podOf(role: string) {
  const [deployment] = parseAllDocuments(read(`deploy/kubernetes/${role}.yml`));
  const shape = z.object({ spec: z.object({ template: z.object({ spec: pod }) }) });
  const { spec } = shape.parse(deployment?.toJS()).spec.template;
  const [own] = spec.containers;
  const env = { ...pairs(literals), ...pairs(own.env.map((one) => `${one.name}=${one.value}`)) };
  return { ...spec, own, env };
}

/** The settings that the process gets, and the files that its variables name. */
function settingsOf(given: Readonly<Record<string, string>>, args: readonly string[]) {
  const env = { ...imageEnv, ...given };
  expect(known).toEqual(expect.arrayContaining(Object.keys(env)));
  const [verb, option = "", role] = args;
  expect([verb, Object.keys(start.options)]).toEqual([
    "start",
    expect.arrayContaining([option.slice(2)]),
  ]);
  const files = Object.keys(given).filter((name) => /_(FILE|PATH)$/.test(name));
  const database = { QUORUM_DATABASE_URL: "postgres://host/quorum", QUORUM_ROLE: role };
  const own = readProcess({ ...env, ...database });
  if (!own.ok) throw new Error(own.error.join("\n"));
  return { ...own.value, files: files.map((name) => given[name] ?? "").toSorted() };
}

it("builds the image from files that exist, and exposes the port that it listens on", () => {
  const copied = read(".dockerignore").match(/(?<=^!).*/gm) ?? [];
  const programs = dockerfile.match(/(?<=\/opt\/quorum\/)[\w./]+/g) ?? [];
  // Only the installed package has dist.
  const missing = [...copied, ...programs].filter((path) => path !== "dist" && !existsSync(path));
  expect(missing).toEqual([]);
  const { files } = z.object({ files: strings }).parse(JSON.parse(read("package.json")));
  const isCopied = (file: string) => copied.some((path) => `${file}/`.startsWith(`${path}/`));
  expect(files.filter((file) => !file.startsWith("!") && !isCopied(file))).toEqual([]);
  expect(dockerfile).toContain(`\nEXPOSE ${imageEnv["PORT"]}\n`);
  expect(dockerfile).toContain(`\nVOLUME ${imageEnv["QUORUM_DATA"]}\n`);
});

describe.each(["web", "worker"] as const)("the %s role", (role) => {
  it("has its files and ports in compose.yml, where Prometheus finds it", () => {
    const { command, environment, secrets, ports } = services[role];
    const { files, port, metrics } = settingsOf(environment, command);
    expect(command.at(-1)).toBe(role);
    expect(files).toEqual(secrets.map((name) => `/run/secrets/${name}`).toSorted());
    expect(ports).toEqual(role === "web" ? [`127.0.0.1:${port}:${port}`] : []);
    expect(metrics?.host).toBe("0.0.0.0");
    expect(parse(read("deploy/prometheus/prometheus.yml")).scrape_configs).toContainEqual({
      job_name: `quorum-${role}`,
      dns_sd_configs: [{ names: [role], type: "A", port: metrics?.port }],
    });
  });

  it("has its files, ports, probes and user in Kubernetes", () => {
    const { own, env, volumes, securityContext: user } = podOf(role);
    const { files, port, metrics, data } = settingsOf(env, own.args);
    expect(own.args.at(-1)).toBe(role);
    const items = volumes.flatMap((volume) => volume.secret?.items ?? []).map(({ path }) => path);
    expect(files.map((path) => basename(path))).toEqual(items.toSorted());
    const folders = new Set([data, "/tmp", ...files.map((path) => dirname(path))]);
    expect(new Set(own.volumeMounts.map(({ mountPath }) => mountPath))).toEqual(folders);
    expect(own.ports).toEqual([
      { name: "http", containerPort: port },
      { name: "metrics", containerPort: metrics?.port },
    ]);
    // A database that is down must not get pods restarted.
    expect([own.startupProbe, own.livenessProbe, own.readinessProbe]).toEqual(
      ["/healthz", "/healthz", "/readyz"].map((path) => ({ httpGet: { path, port: "http" } })),
    );
    expect(dockerfile).toContain(`\nUSER ${user.runAsUser}:${user.runAsGroup}\n`);
    expect(own.securityContext).toMatchObject({ readOnlyRootFilesystem: true });
  });
});

it("gives workers, and only them, what the sandbox's self-test asks for", () => {
  const { remedy } = startRefusal("bwrap: No permissions to create new namespace", false);
  const options = remedy.match(/\w+=unconfined/g) ?? [];
  expect(services.worker.security_opt).toEqual([...services.web.security_opt, ...options]);
  expect(options).toHaveLength(3);
  for (const field of remedy.match(/(?<=`)\w+: \w+(?=`)/g) ?? ["none"]) {
    expect(read("deploy/kubernetes/worker.yml")).toContain(` ${field}\n`);
    expect(read("deploy/kubernetes/web.yml")).not.toContain(field);
  }
});

it("gives the commands that cure Ubuntu's restriction of namespaces", () => {
  const { remedy } = startRefusal("bwrap: loopback: Failed RTM_NEWADDR: Operation not permitted");
  expect(remedy).toMatch(/userns, \}' \| sudo tee (\S+) && sudo apparmor_parser -r \1`/u);
  expect(remedy).toMatch(/From 25\.04 on.*bwrap-userns-restrict`\. On 24\.04, .* sudo tee/u);
});
