// A scripted solver hands in a change of a tiny repository, which a real sandbox verifies.
import { execFileSync } from "node:child_process";
import { onTestFinished } from "vitest";
import { readInstallSettings } from "../../src/adapters/sandbox/install/registries.ts";
import { assert } from "../../src/core/kernel.ts";
import { isTestPath } from "../../src/core/red-flags/test-and-protected-paths.ts";
import { listener, scratch } from "../adapters/sandbox/install/registry.ts";
import { opened } from "../adapters/sandbox/opened.ts";
import { write } from "../cli/halves.ts";
import { edit, quick, request, rounding, scripted } from "./scripted.ts";

export type Files = Readonly<Record<string, string>>;

export const json = (value: unknown): string => `${JSON.stringify(value, null, 2)}\n`;

export const manifest = (more: object = {}): string =>
  json({
    name: "tiny",
    version: "1.0.0",
    type: "module",
    scripts: { test: "node --test" },
    ...more,
  });

export const testOf = (title: string, assertion: string, imports = "{ round }"): string =>
  'import { equal } from "node:assert";\nimport { it } from "node:test";\n' +
  `import ${imports} from "../src/round.js";\n\nit("${title}", () => ${assertion});\n`;

export const tiny: Files = {
  "package.json": manifest(),
  "src/round.js": rounding,
  "test/round.test.js": testOf("whole numbers stay", "equal(round(3), 3)"),
};

/** Serves every package in three versions, of which the last renames its function. */
async function openRegistry() {
  const folder = scratch();
  const server = await listener(({ url = "" }, response) => {
    const [, name = "", version] = /^\/([^/]+)(?:\/(.+)\.tgz)?$/u.exec(url) ?? [];
    const about = (one: string) => ({ name, version: one, type: "module", main: "index.js" });
    if (version === undefined) {
      const versions = ["1.0.0", "1.1.0", "2.0.0"].map((one) => [
        one,
        { ...about(one), dist: { tarball: `${server.url}${name}/${one}.tgz` } },
      ]);
      const tags = { "dist-tags": { latest: "2.0.0" } };
      return response.end(json({ name, versions: Object.fromEntries(versions), ...tags }));
    }
    const exported = version.startsWith("1") ? "nearest" : "closest";
    write(folder, {
      "package/package.json": json(about(version)),
      "package/index.js": `export const ${exported} = Math.round;\n`,
    });
    return response.end(execFileSync("tar", ["-cz", "-C", folder, "package"]));
  });
  write(folder, { "registries.yml": json([{ url: server.url }]) });
  const env = { QUORUM_REGISTRIES_PATH: `${folder}/registries.yml`, QUORUM_CACHE: folder };
  const settings = readInstallSettings({ ...env, QUORUM_PUBLIC_REGISTRIES: "0" }, folder);
  assert(settings.ok, "the settings are valid");
  return { ...server, settings: settings.value };
}

/** A project that uses version 1 of the package `near`. */
function withPackage(url: string): Files {
  const dependencies = { near: "^1.0.0" };
  const own = { name: "tiny", version: "1.0.0" };
  const packages = {
    "": { ...own, dependencies },
    "node_modules/near": { version: "1.0.0", resolved: `${url}near/1.0.0.tgz` },
  };
  return {
    ".npmrc": `registry=${url}\n`,
    "package.json": manifest({ dependencies }),
    "package-lock.json": json({ ...own, lockfileVersion: 3, requires: true, packages }),
    "src/round.js": 'import { nearest } from "near";\n\nexport const round = (x) => nearest(x);\n',
  };
}

export interface Chore {
  /** What the issue asks for. */
  readonly asks: string;
  readonly files?: Files;
  readonly hasPackage?: true;
  readonly settings?: string;
  /** Each file's text afterwards; null deletes it. */
  readonly change: Readonly<Record<string, string | null>>;
  /** The files that the plan names, where that is not all of the change. */
  readonly planned?: readonly string[];
  /** Further lines of the plan, and lines that the solver writes before its edits. */
  readonly plan?: string;
  readonly says?: string;
}

function editsOf(change: Chore["change"], files: Files, ofTests: boolean): string {
  return Object.entries(change)
    .filter(([path]) => isTestPath(path) === ofTests)
    .map(([path, text]) => {
      const old = files[path];
      if (text === null) return `@@ ${path} delete\n`;
      if (old === undefined) return `@@ ${path} new\n\`\`\`\n${text}\`\`\`\n`;
      return edit(path, old.trimEnd(), text.trimEnd());
    })
    .join("");
}

/** Labels the issue. The solver stands by whatever Quorum keeps of its answer. */
export async function startChore({ asks, change, planned, plan = "", ...chore }: Chore) {
  const registry = await openRegistry();
  const sandbox = await opened({ install: registry.settings });
  onTestFinished(() => sandbox.end());
  const files = { ...(chore.files ?? tiny), ...(chore.hasPackage && withPackage(registry.url)) };
  const { tests = [], code = [] } = Object.groupBy(planned ?? Object.keys(change), (path) =>
    isTestPath(path) ? "tests" : "code",
  );
  const [own, ofTests] = [editsOf(change, files, false), editsOf(change, files, true)];
  // The book's examiner makes every patch equal to this one.
  const kept = Object.entries(change).filter(
    ([path]) => chore.says || (planned?.includes(path) ?? true),
  );
  const s = await scripted(
    {
      unit: `files: ${code.join(", ")}\ntests: ${tests.join(", ") || "none"}\n${plan}`,
      code: editsOf(Object.fromEntries(kept), files, false) || "\n",
      ...(ofTests && { tests: ofTests }),
      first: own ? `ANSWER\n${chore.says ?? ""}${own}${ofTests}` : "ANSWER as it is",
      later: "ANSWER as it is",
    },
    {
      sandbox,
      speed: 5,
      bare: true,
      files: {
        ...files,
        ".github/quorum.yml": `${quick}limits: {testRuns: 1}\n${chore.settings ?? ""}`,
      },
    },
  );
  const issue = await s.labelled("quorum:auto", `${request} ${asks}`);
  if (plan.startsWith("package:")) {
    await s.told(issue, "/quorum approve near");
    await s.command("ann", issue, "/quorum approve near");
  }
  return { ...s, issue, registry };
}
