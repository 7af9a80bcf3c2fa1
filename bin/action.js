// The entry of both actions: runs the source in an installed checkout, or a release tag's bundle.
import { existsSync } from "node:fs";
import { enableCompileCache } from "node:module";
import { fileURLToPath } from "node:url";

const own = (path) => new URL(`../${path}`, import.meta.url);

function entry() {
  if (existsSync(own("bundle/src/action.js"))) return own("bundle/src/action.js");
  // The installed command runs it on the local forge.
  if (!existsSync(own("src/action.ts")) && existsSync(own("dist")))
    return own("dist/src/action.js");
  if (!existsSync(own("node_modules"))) return null;
  enableCompileCache(fileURLToPath(own("node_modules/.cache/compiled")));
  return own("src/action.ts");
}

const found = entry();
if (found === null) {
  console.log(
    "::error::This version of Quorum is source code only and cannot run as an action. " +
      "In the workflow's `uses:` line, pin a release tag or that tag's commit after the @.",
  );
  process.exitCode = 1;
} else {
  const { runAction, runCheckStep } = await import(found.href);
  const code = await (process.argv[2] === "check" ? runCheckStep : runAction)(process.env);
  // A cancelled job must not wait for open connections, but its last lines must reach the log.
  process.stdout.write("", () => process.exit(code));
}
