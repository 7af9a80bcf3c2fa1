// What a command's container is given.
import { expect, it } from "vitest";
import { services } from "../../../scripts/deploy/compose.ts";
import {
  loopbackAddresses,
  passedVariables,
  runArguments,
  type Container,
  type Engine,
} from "../../../src/cli/container/arguments.ts";
import { commandArguments } from "../../../src/cli/verb.ts";

const docker: Engine = { program: "docker", kind: "docker", isRootless: false, isX64: true };
const ann = { uid: 501, gid: 20 };
const plain: Container = { name: "one", image: "quorum", user: ann, mounts: [], addresses: [] };

const valuesOf = (option: string, container: Partial<Container>, engine: Partial<Engine> = {}) =>
  runArguments({ ...docker, ...engine }, { ...plain, ...container }).flatMap((one) =>
    one.startsWith(`--${option}=`) ? one.slice(option.length + 3) : [],
  );

it.each([
  ["a user", ann, false, "501:20"],
  ["a user of a rootless engine", ann, true, "0:0"],
  ["root", { uid: 0, gid: 0 }, false, "0:0"],
  ["a user of Windows", null, false, "0:0"],
])("runs the command of %s as who can read their files", (_, user, isRootless, inside) => {
  const given = (option: string) => valuesOf(option, { user }, { isRootless });
  expect([given("user"), given("cap-drop")]).toEqual([[inside], ["ALL"]]);
  expect(given("cap-add").length > 0).toBe(inside === "0:0");
  expect(given("cap-add")).not.toContain("SYS_ADMIN");
  expect(given("volume")).toEqual([`quorum-cache-${inside.split(":")[0]}:/var/tmp`, "/tmp"]);
});

it("lifts for Docker what compose.yml lifts for a worker, and keeps no log", () => {
  const worker = services.worker.security_opt.map((one) => one.replace("=true", ""));
  expect(valuesOf("security-opt", {}).toSorted()).toEqual([...worker, "label=disable"].toSorted());
  expect(valuesOf("security-opt", {}, { kind: "podman" })).not.toContain("seccomp=unconfined");
  expect([valuesOf("log-driver", {}), valuesOf("network", {})]).toEqual([["none"], []]);
});

it.each([
  [{ from: "/a b", at: "/h/a b" }, "type=bind,source=/a b,target=/h/a b,readonly"],
  [{ from: "C:\\a", at: "/h", isWritable: true }, "type=bind,source=C:\\a,target=/h"],
  [{ from: '/a,"b"', at: "/h,rw" }, 'type=bind,"source=/a,""b""","target=/h,rw",readonly'],
])("writes the mount %j as %s", (mount, option) => {
  expect(valuesOf("mount", { mounts: [mount] })).toEqual([option]);
});

it.each([
  [80, 1],
  [11434, 0],
])("lets the relay listen on port %i", (port, count) => {
  expect(valuesOf("sysctl", { addresses: [{ host: "localhost", port }] })).toHaveLength(count);
});

it("writes options so that no value or operand is taken for one", () => {
  const values = { json: true, test: "--x=1 y", operands: ["-a.patch", "b"] };
  expect(commandArguments("vote", values)).toEqual(
    ["vote", "--json", "--test=--x=1 y"].concat("--", "-a.patch", "b"),
  );
});

it.each([
  ["OPENAI_API_KEY", "key", true],
  ["QUORUM_MODEL", "a,b", true],
  ["GH_TOKEN", "token", true],
  ["https_proxy", "proxy:3128", true],
  ["NPM_TOKEN", "named by the registries", true],
  ["QUORUM_MICROMAMBA", "off", true],
  ["QUORUM_MICROMAMBA", "C:\\micromamba.exe", false],
  ["QUORUM_CACHE", "/cache", false],
  ["QUORUM_IMAGE", "quorum", false],
  ["OPENAI_API_KEY_FILE", "/key", false],
  ["QUORUM_DATABASE_URL", "postgres://db", false],
  ["AWS_SECRET_ACCESS_KEY", "key", false],
  ["PATH", "/bin", false],
])("%s=%s is passed: %s", (name, value, isPassed) => {
  const env = { [name]: value };
  expect(passedVariables(env, "token: ${NPM_TOKEN}")).toEqual(isPassed ? env : {});
});

it.each([
  [{ OPENAI_BASE_URL: "http://LOCALHOST:11434/v1" }, "", ["localhost 11434"]],
  [{ OPENAI_BASE_URL: "http://127.0.0.1/v1,https://[::1]/v1" }, "", ["127.0.0.1 80", "::1 443"]],
  [{ A_URL: "http://localhost:1", B_URL: "http://127.0.0.1:1" }, "", ["localhost 1"]],
  [{ HTTPS_PROXY: "ann:word@127.0.0.2:3128" }, "", ["127.0.0.2 3128"]],
  [{}, "- url: http://localhost:4873/", ["localhost 4873"]],
  [{ A_URL: "https://localhost.example.com:8", B_URL: "http://localhost:99999" }, "", []],
  [{ NO_PROXY: "localhost", QUORUM_SEED: "http://localhost:1" }, "", []],
])("finds in %j and %j the servers %j", (env, registries, found) => {
  expect(loopbackAddresses(env, registries).map((one) => `${one.host} ${one.port}`)).toEqual(found);
});
