// What an install's sandbox gets instead of a network: the proxy's socket and its certificate.
import { chmod, chown, mkdtemp, open, readFile, rm, writeFile } from "node:fs/promises";
import { extname, join } from "node:path";
import { shellWord } from "../../../languages/manifests.ts";
import { packageFile } from "../../../core/package-files.ts";
import { insideNode } from "../bubblewrap.ts";
import type { Workshop } from "../provision.ts";
import type { Downloads } from "./downloads.ts";
import type { Route } from "./registries.ts";
import type { InstallSettings } from "./settings.ts";
import { openProxy } from "./proxy-proxy.ts";

interface Network {
  readonly routes: readonly Route[];
  readonly outbound: InstallSettings["outbound"];
  readonly downloads?: Downloads | undefined;
}

const inside = "/opt/registry";
const port = 3128;
const forwarderSource = packageFile("src/adapters/sandbox/install/forwarder.ts");
const forwarder = `forwarder.m${extname(forwarderSource).slice(1)}`;
const proxyVariables = ["HTTP_PROXY", "HTTPS_PROXY", "http_proxy", "https_proxy"];
const certificateVariables = [
  "SSL_CERT_FILE",
  "NODE_EXTRA_CA_CERTS",
  "REQUESTS_CA_BUNDLE",
  "CURL_CA_BUNDLE",
  "PIP_CERT",
  "CARGO_HTTP_CAINFO",
  "GIT_SSL_CAINFO",
];
const env = Object.fromEntries([
  ...proxyVariables.map((name) => [name, `http://127.0.0.1:${port}`] as const),
  ...certificateVariables.map((name) => [name, `${inside}/ca.pem`] as const),
]);

/** Starts a proxy, passes on what a job needs to run `command` through it, and stops it again. */
export async function withRegistries<Outcome>(
  { folder: parent, owner }: Pick<Workshop, "folder" | "owner">,
  { routes, outbound, downloads }: Network,
  command: string,
  run: (command: string, access: ReturnType<typeof accessTo>) => Promise<Outcome>,
) {
  const folder = await mkdtemp(join(parent, "proxy-"));
  const handle = await open(folder);
  const share = async (name: string, content: string | Buffer): Promise<void> => {
    await writeFile(join(folder, name), content);
    await chmod(join(folder, name), 0o644);
  };
  try {
    // The path of a socket is limited to 107 bytes, which a temporary folder can exceed.
    const proxy = await openProxy(`/proc/self/fd/${handle.fd}/socket`, routes, outbound, downloads);
    try {
      await share("ca.pem", proxy.certificate);
      await share(forwarder, await readFile(forwarderSource));
      if (owner !== null) await chown(folder, owner.uid, owner.gid);
      const start = `${insideNode} --no-warnings ${inside}/${forwarder} ${port} ${inside}/socket`;
      const outcome = await run(`${start} ${shellWord(command)}`, accessTo(folder));
      return { outcome, problems: new Map(proxy.problems) };
    } finally {
      await proxy.close();
    }
  } finally {
    await handle.close();
    await rm(folder, { recursive: true, force: true });
  }
}

const accessTo = (from: string) => ({ mounts: [{ from, at: inside }], env });
