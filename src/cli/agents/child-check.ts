// A check without a model, in a process of its own: it can be cut off, its crash ends nothing
// else, and it finds its way into a container like any other.
import { execFile } from "node:child_process";
import { packageFile } from "../../core/package-files.ts";
import { emptyResult, type CheckResult } from "../../features/check/model.ts";

/** Never rejects: a check that gives no result is unjudged. @param limitMs 0 is no limit. */
export function checkInChild(
  top: string,
  options: readonly string[],
  limitMs: number,
): Promise<CheckResult & { readonly isCutOff?: boolean }> {
  const args = [packageFile("bin/quorum.js"), "check", "--json", "--model", "none", "--repo", top];
  const how = { timeout: limitMs, maxBuffer: Infinity };
  return new Promise((resolve) => {
    const child = execFile(process.execPath, [...args, ...options], how, (_, out, err) => {
      process.off("SIGTERM", stop);
      try {
        resolve(JSON.parse(out) as CheckResult);
      } catch {
        const because = child.killed
          ? "It was stopped before it had a result. Run `quorum check` once, so that the " +
            "installs and the base's test results are ready."
          : err.trim().split("\n").slice(-3).join(" ") || "It ended without a result.";
        resolve({ ...emptyResult, verdict: "unjudged", because, isCutOff: child.killed });
      }
    });
    const stop = () => child.kill();
    process.once("SIGTERM", stop);
  });
}
