// `npm run lint:workflows`: actionlint on our workflows, the manual's, and those of `quorum init`.
import { spawnSync } from "node:child_process";
import { globSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { checkWorkflow, workflowVariants } from "./workflow-variants.ts";

/** Its authors publish it as a Go module, which Go checks against its checksum database. */
const actionlint = "github.com/rhysd/actionlint/cmd/actionlint@v1.7.12";

/** GitHub added this key after that version was released. */
const unknownQueue = '^unexpected key "queue" for "concurrency" section';

const folder = mkdtempSync(join(tmpdir(), "quorum-workflows-"));
for (const [name, text] of workflowVariants) writeFileSync(join(folder, name), text);
writeFileSync(join(folder, "check.yml"), checkWorkflow);
const files = globSync([".github/workflows/*.yml", `${folder}/*.yml`]);
const { status, error } = spawnSync("go", ["run", actionlint, "-ignore", unknownQueue, ...files], {
  stdio: "inherit",
  // Lets an older Go fetch the version that actionlint needs.
  env: { ...process.env, GOTOOLCHAIN: "auto" },
});
rmSync(folder, { recursive: true });
if (error) console.error(`actionlint needs Go 1.21 or newer on the PATH (${error.message}).`);
if (status === 0) console.log(`actionlint found no problem in ${files.length} workflows.`);
process.exitCode = status ?? 1;
