// The offline build after an install by Yarn 4, whose place a script takes.
import { expect, it, onTestFinished } from "vitest";
import { installsOf } from "../../../../src/core/verify/dependencies.ts";
import { file, job, projectWith, treeOf } from "../job.ts";
import { finished, isolates, opened } from "../opened.ts";

const yarn = `#!/bin/sh
[ "$1" = rebuild ] || exec "$@"
echo "Usage Error: Couldn't find a script name \\"node-gyp\\" in the top-level" >/tmp/addon.log
echo "other error" >/tmp/other.log
for name in addon other; do
  echo "YN0009: $name@npm:1.0.0 couldn't be built (logs can be found here: /tmp/$name.log)"
done`;

it.runIf(isolates)("lets npm build a package for which Yarn has no node-gyp", async () => {
  const sandbox = await opened();
  onTestFinished(() => sandbox.close());
  const manifest = { packageManager: "yarn@4.5.3", dependencies: { addon: "1" } };
  const project = projectWith(treeOf({ "package.json": JSON.stringify(manifest) }));
  const recipe = { source: "the settings" };
  const [install] = installsOf({ ...project, recipe, install: { scripts: "offline" } });
  const scripts = { install: "node-gyp --version >built" };
  const tree = treeOf({
    "bin/yarn": file(yarn, "100755"),
    "node_modules/addon/package.json": JSON.stringify({ name: "addon", scripts }),
  });
  const command = `export PATH=/w/bin:$PATH QUORUM_BUILD_SECONDS=60
    ${install?.build}
    cat node_modules/addon/built`;
  const { output } = finished(await sandbox.run(job(command, { project, tree, limitMs: 60_000 })));
  expect(output).toMatch(/^Build failed: other\nother error\n\nv\d+\./u);
});
