// The command by which a host starts this installation of Quorum. It is never `npx quorum`, which
// is somebody else's package.
import { realpathSync } from "node:fs";
import { basename, delimiter, dirname, resolve } from "node:path";
import { packageFile } from "../../core/package-files.ts";
import { shellWord } from "../../languages/manifests.ts";
import { registriesText } from "../container/run.ts";

export interface OwnCommand {
  readonly words: readonly string[];
  /** The words, quoted for a shell. */
  readonly line: string;
  /** It names no path, so it works for everybody who has installed Quorum. */
  readonly isPortable: boolean;
  /** The names of those that a check reads, with the credentials of the registries file. */
  readonly variables: readonly string[];
}

const usualVariables = `QUORUM_CACHE QUORUM_REGISTRIES_PATH QUORUM_PUBLIC_REGISTRIES QUORUM_IMAGE
  QUORUM_MICROMAMBA QUORUM_INSTALL_SECONDS QUORUM_INSTALL_MB QUORUM_SANDBOX_MEMORY_MB XDG_CACHE_HOME
  XDG_RUNTIME_DIR DOCKER_HOST NODE_EXTRA_CA_CERTS HTTPS_PROXY https_proxy HTTP_PROXY http_proxy
  NO_PROXY no_proxy`.split(/\s+/u);

export function findOwnCommand(): OwnCommand {
  const started = process.argv[1] ?? "";
  const folders = (process.env["PATH"] ?? "").split(delimiter).map((one) => resolve(one));
  // npm puts a folder `.bin` on PATH only while it runs something.
  const isPortable =
    basename(started) === "quorum" &&
    folders.includes(dirname(started)) &&
    basename(dirname(started)) !== ".bin";
  const words = isPortable ? ["quorum"] : ownPaths();
  const credentials = registriesText().match(/(?<=\$\{)\w+(?=\})/gu) ?? [];
  const variables = [...new Set([...usualVariables, ...credentials])];
  return { words, line: words.map(shellWord).join(" "), isPortable, variables };
}

/** The Node that runs now is named, because a clone has its own, and the host's may be too old. */
function ownPaths(): readonly string[] {
  const [node, entry] = [process.execPath, realpathSync(packageFile("bin/quorum.js"))];
  if (process.platform !== "win32") return [node, entry];
  // PowerShell takes a quoted first word for a text, and bash drops backslashes.
  return [node.includes(" ") ? "node" : node, entry].map((path) => path.replaceAll("\\", "/"));
}
