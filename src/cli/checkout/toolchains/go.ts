// The host's Go toolchain, with its standard library compiled once instead of in every job.
import { spawnSync } from "node:child_process";
import { statSync } from "node:fs";
import { homedir } from "node:os";
import { join } from "node:path";
import { digest } from "../../../core/digest.ts";
import { rootOf, type Toolchain } from "./toolchain.ts";

export const go: Toolchain = (checkout) => {
  if (checkout.read("go.mod") === null) return null;
  const root = rootOf("go", "env", "GOROOT");
  if (root === null) return null;
  const goCache = goCacheOf(root);
  return { options: { go: root, ...(goCache ? { goCache } : {}) }, summary: `Go from ${root}` };
};

/** With all that they import, these are most of what libraries and their tests use. */
const packages = [
  "testing testing/internal/testdeps testing/quick net/http os/exec log regexp text/template",
  "encoding/json encoding/csv database/sql/driver io/ioutil",
].flatMap((line) => line.split(" "));

/**
 * A build cache of Quorum's own that holds only standard packages. Nothing of a repository is read
 * or run for it, and jobs get copies. The first call for a Go version takes about a minute.
 * @returns its folder; null where it cannot be made, and jobs compile for themselves.
 */
function goCacheOf(root: string): string | null {
  const go = join(root, "bin/go");
  const version = digest(`${go} ${statSync(go).mtimeMs}`).slice(0, 12);
  const folder = join(
    process.env["XDG_CACHE_HOME"] || join(homedir(), ".cache"),
    "quorum",
    `go-${version}`,
  );
  const env = { PATH: "/usr/bin:/bin", GOCACHE: folder, GOTOOLCHAIN: "local", GOPROXY: "off" };
  const built = spawnSync(go, ["build", ...packages], { cwd: "/", env, timeout: 600_000 });
  return built.status === 0 ? folder : null;
}
