// Starts containers with Docker or Podman, with the rights and mounts that compose.yml gives them.
import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { mkdtempSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { textAt } from "../../lab/cluster/process.ts";
import type { Scope } from "../../lab/cluster/scope.ts";
import type { Engine } from "../../src/cli/container/arguments.ts";
import type { Service } from "./compose.ts";
import { attempt, run, until } from "./programs.ts";

export interface Bench extends Scope {
  readonly engine: Engine;
  readonly image: string;
}

type Texts = Readonly<Record<string, string>>;

/** Named volumes become anonymous, so that they go with the container. */
function optionsOf(service: Service): readonly string[] {
  return [
    // The checks run it themselves; Podman would need systemd for it.
    "--no-healthcheck",
    ...(service.read_only ? ["--read-only"] : []),
    ...service.cap_drop.map((one) => `--cap-drop=${one}`),
    ...service.security_opt.map((one) => `--security-opt=${one.replace("=true", "")}`),
    // Docker mounts these without exec, and Podman must be told to.
    ...service.tmpfs.map((one) => `--tmpfs=${one.includes(":") ? one : `${one}:noexec`}`),
    ...service.volumes.map((one) => `--volume=${one.replace(/^\w+:/u, "")}`),
  ];
}

/** Runs a program of the image to its end, in a container like the service's. */
export function runAs({ engine, image }: Bench, service: Service, ...command: readonly string[]) {
  const options = ["--rm", "--network=none", ...optionsOf(service), "--entrypoint=tini"];
  return attempt(engine.program, "run", ...options, image, "--", ...command);
}

/** Files that only Quorum's user can read, as in docs/deployment.md. @returns the folder. */
export async function writeSecrets({ engine, image, folder }: Bench, texts: Texts) {
  const secrets = mkdtempSync(join(folder, "secrets-"));
  for (const [name, text] of Object.entries(texts)) {
    writeFileSync(join(secrets, name), `${text}\n`, { mode: 0o400 });
  }
  const options = [
    "--rm",
    "--no-healthcheck",
    "--user=0",
    `--volume=${secrets}:/secrets:z`,
    "--entrypoint=chown",
  ];
  const files = Object.keys(texts).map((name) => `/secrets/${name}`);
  await run(engine.program, "run", ...options, image, "10001", ...files);
  return secrets;
}

/** It shares the host's network, because the forge and the model listen on the loopback only. */
export async function startService(bench: Bench, service: Service, secrets: string, more: Texts) {
  const { program } = bench.engine;
  const name = `quorum-verify-${randomBytes(4).toString("hex")}`;
  const env = { ...service.environment, ...more };
  const options = [
    "--detach",
    `--name=${name}`,
    "--network=host",
    ...optionsOf(service),
    ...service.secrets.map((one) => `--volume=${join(secrets, one)}:/run/secrets/${one}:ro`),
    ...Object.entries(env).map(([key, value]) => `--env=${key}=${value}`),
  ];
  bench.atEnd(async () => {
    await attempt(program, "kill", name);
    await attempt(program, "rm", "--force", "--volumes", name);
  });
  await run(program, "run", ...options, service.image, ...service.command);
  const inspect = (field: string) => run(program, "inspect", `--format={{.State.${field}}}`, name);
  const log = () => attempt(program, "logs", name).then(({ stdout, stderr }) => stdout + stderr);
  const succeeds = async (...command: readonly string[]) =>
    (await attempt(program, "exec", name, ...command)).code === 0;
  const ready = () =>
    until(`${service.image} is ready`, async () => {
      if ((await inspect("Running")) !== "true") assert.fail(await log());
      if (service.healthcheck) return succeeds(...service.healthcheck.test.slice(1));
      return (await textAt(Number(env["PORT"]), "/readyz")) !== null;
    });
  await ready();
  return {
    log,
    succeeds,
    async kill(): Promise<void> {
      await run(program, "kill", name);
      await run(program, "wait", name);
    },
    restart: () => run(program, "start", name).then(ready),
    async stop(): Promise<void> {
      await run(program, "stop", name);
      assert.equal(await inspect("ExitCode"), "0", await log());
    },
  };
}
