// Has Compose, Prometheus and a real Kubernetes API server judge the files in deploy/.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { generateKeyPairSync, randomUUID } from "node:crypto";
import { once } from "node:events";
import { cpSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { z } from "zod";
import { freePort } from "../../lab/cluster/ports.ts";
import { attempt, check, isInstalled, root, run, until } from "./programs.ts";

export async function checkManifests(folder: string): Promise<void> {
  const deploy = join(folder, "deploy");
  cpSync(join(root, "deploy"), deploy, {
    recursive: true,
    filter: (path) => !path.endsWith("secrets"),
  });
  writeFileSync(join(deploy, "quorum.env"), "");
  await using(["docker-compose"], "Compose accepts compose.yml", async () => {
    await run("docker-compose", "--file", join(deploy, "compose.yml"), "config", "--quiet");
  });
  await using(["promtool"], "Prometheus accepts prometheus.yml", async () => {
    await run("promtool", "check", "config", join(deploy, "prometheus/prometheus.yml"));
  });
  await using(["etcd", "kube-apiserver", "kubectl"], "Kubernetes accepts the manifests", () =>
    withApiServer(folder, (kubectl) => apply(kubectl, folder, join(deploy, "kubernetes"))),
  );
}

async function using(programs: readonly string[], name: string, test: () => Promise<void>) {
  const missing = programs.filter((program) => !isInstalled(program));
  if (missing.length === 0) await check(name, test);
  else console.log(`skipped, because ${missing.join(", ")} is not installed: ${name}`);
}

/** @param kubectl its arguments that name the server. */
async function apply(kubectl: readonly string[], folder: string, manifests: string) {
  const must = (...args: string[]) => run("kubectl", ...kubectl, ...args);
  await must("apply", "--validate=strict", "--warnings-as-errors", "--kustomize", manifests);
  await must("create", "serviceaccount", "default");
  const isAdmitted = async (role: string): Promise<boolean> => {
    const text = await must("get", "deployment", `quorum-${role}`, "-o=jsonpath={.spec.template}");
    const { spec } = z.object({ spec: z.unknown() }).parse(JSON.parse(text));
    const pod = join(folder, "pod.json");
    writeFileSync(
      pod,
      JSON.stringify({ apiVersion: "v1", kind: "Pod", metadata: { name: role }, spec }),
    );
    const { code, stderr } = await attempt(
      "kubectl",
      ...kubectl,
      "create",
      "--dry-run=server",
      "-f",
      pod,
    );
    assert.ok(code === 0 || stderr.includes("violates PodSecurity"), stderr);
    return code === 0;
  };
  assert.ok(await isAdmitted("worker"));
  const restricted = "pod-security.kubernetes.io/enforce=restricted";
  await must("label", "--overwrite", "namespace", "quorum", restricted);
  await until("the label takes effect", async () => !(await isAdmitted("worker")));
  assert.ok(await isAdmitted("web"), "the web pods must meet the restricted standard");
}

/** A server without nodes, on loopback. */
async function withApiServer(folder: string, use: (kubectl: string[]) => Promise<void>) {
  const [client, peer, port] = await Promise.all([freePort(), freePort(), freePort()]);
  const file = (name: string, text: string | Buffer) => {
    writeFileSync(join(folder, name), text, { mode: 0o600 });
    return join(folder, name);
  };
  const { privateKey } = generateKeyPairSync("rsa", { modulusLength: 2048 });
  const key = file("signing.pem", privateKey.export({ type: "pkcs1", format: "pem" }));
  const token = randomUUID();
  const store = `http://127.0.0.1:${client}`;
  const etcd = [
    `--data-dir=${join(folder, `etcd-${token}`)}`,
    `--listen-client-urls=${store}`,
    `--advertise-client-urls=${store}`,
    `--listen-peer-urls=http://127.0.0.1:${peer}`,
  ];
  const api = [
    `--etcd-servers=${store}`,
    `--secure-port=${port}`,
    `--cert-dir=${folder}`,
    `--token-auth-file=${file("tokens.csv", `${token},admin,admin,system:masters\n`)}`,
    `--service-account-key-file=${key}`,
    `--service-account-signing-key-file=${key}`,
    "--service-account-issuer=quorum",
    "--bind-address=127.0.0.1",
    "--advertise-address=127.0.0.1",
    "--endpoint-reconciler-type=none",
  ];
  const servers = [
    spawn("etcd", etcd, { stdio: "ignore" }),
    spawn("kube-apiserver", api, { stdio: "ignore" }),
  ];
  const closed = servers.map((server) => once(server, "close"));
  const kubectl = [
    `--kubeconfig=${file("kubeconfig", "")}`,
    `--cache-dir=${join(folder, "kubectl")}`,
    `--server=https://127.0.0.1:${port}`,
    `--certificate-authority=${join(folder, "apiserver.crt")}`,
    `--token=${token}`,
    "--namespace=quorum",
  ];
  try {
    await until("the API server is ready", async () => {
      assert.ok(
        servers.every(({ exitCode }) => exitCode === null),
        "etcd or kube-apiserver ended",
      );
      return (await attempt("kubectl", ...kubectl, "get", "--raw=/readyz")).code === 0;
    });
    await use(kubectl);
  } finally {
    for (const server of servers) server.kill("SIGKILL");
    await Promise.all(closed);
  }
}
