// Nothing that an install made from the base's sources stands in for a change.
import { describe, expect, it } from "vitest";
import { scratch } from "../../adapters/sandbox/install/registry.ts";
import { isolates, needsBubblewrap } from "../../adapters/sandbox/opened.ts";
import { installedFrom } from "../installed.ts";

describe.runIf(isolates)(`after an install${needsBubblewrap}`, () => {
  it.each([
    ["a link", "false", "true"],
    ["a copy", "true", "true"],
    ["a link to a copy", "true", "cd node_modules && mv own .stored && ln -s .stored own"],
  ])("tests see changes to a dependency that is %s, and no old build", async (_, copies, step) => {
    const files = {
      ".npmrc": `install-links=${copies}`,
      "package.json": JSON.stringify({
        dependencies: { own: "file:./libs/own" },
        scripts: { postinstall: `touch clock.js && ${step}` },
      }),
      "libs/own/package.json": JSON.stringify({ name: "own", version: "1.0.0" }),
      "libs/own/index.js": "old\n",
    };
    const { output } = await installedFrom(scratch(), "https://registry.npmjs.org/", files, true);
    const seen = await output("cat node_modules/own/index.js; ls", {
      "libs/own/index.js": "new\n",
    });
    expect(seen).toBe("new\nlibs\nnode_modules\npackage.json\n");
  });
});
