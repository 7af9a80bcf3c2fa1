// How a Deno project is installed and tested.
import { field, hasFile, readJson, readText, stringsOf } from "../manifests.ts";
import type { Install, TestCandidate, ToolchainNeed } from "../tooling.ts";
import { junitPath } from "../../core/test-output/junit-file.ts";
import type { Tree } from "../../core/tree.ts";
import { registriesOf } from "../registries.ts";

/** Null also for a package that is tested with Node.js, and has these settings only to publish. */
export function denoSettings(tree: Tree): string | null {
  const manifest = readJson(tree, "package.json");
  const [test = "deno"] = stringsOf(field(manifest, "scripts", "test"));
  const hasOtherManager = [...tree.keys()].some((path) =>
    /^(?:package-lock\.json|pnpm-lock\.yaml|yarn\.lock|bun\.lockb?)$/u.test(path),
  );
  const isDeno = /\bdeno\b/u.test(test) && !hasOtherManager;
  return ["deno.json", "deno.jsonc"].find((name) => isDeno && hasFile(tree, name)) ?? null;
}

export function denoNeed(tree: Tree): ToolchainNeed {
  const [version = null] = [".dvmrc", ".tool-versions"].flatMap((source) => {
    const range = /^(?:deno +|v)?(\d[\d.]*)/mu.exec(readText(tree, source) ?? "")?.[1];
    return range === undefined ? [] : [{ range, source }];
  });
  return { program: "deno", version };
}

export const denoProxy = "DENO_CERT=$SSL_CERT_FILE";

/** Deno 1 cannot install what the settings list. Loading the tests fetches what they import. */
export const denoInstall = (tree: Tree, source: string): Install => ({
  manager: "deno",
  source: hasFile(tree, "deno.lock") ? "deno.lock" : source,
  shown: "deno install",
  command: [
    `export ${denoProxy} DENO_NO_UPDATE_CHECK=1`,
    "case $(deno --version) in 'deno 1.'*) ;; *) deno install || exit ;; esac",
    "deno test --no-run || true",
  ].join("\n"),
  inputs: [...tree.keys()].filter((path) =>
    /(?:^|\/)(?:deno\.(?:jsonc?|lock)|package\.json|import_map\.json|\.npmrc|\w*deps\.ts)$/u.test(
      path,
    ),
  ),
  registries: registriesOf.deno,
  programs: [],
  env: { DENO_NO_UPDATE_CHECK: "1", NO_COLOR: "1" },
});

export function denoCandidates(tree: Tree, source: string): readonly TestCandidate[] {
  const report = ` --junit-path=${junitPath}.xml`;
  // The settings may have comments, so they are not read as JSON.
  const task = /"tasks"[^]*?"test"\s*:\s*(?:\{[^}]*?"command"\s*:\s*)?"(.*)"/u.exec(
    readText(tree, source) ?? "",
  )?.[1];
  const shown = "deno test -A";
  const plain = {
    kind: "runner settings",
    source,
    shown,
    command: shown + report,
    build: null,
  } as const;
  if (task === undefined) return [plain];
  // A task's arguments go to its last command.
  const command = `deno task test${/\bdeno test\b[^;&|]*$/u.test(task) ? report : ""}`;
  return [
    {
      kind: "script",
      source: `the test task of ${source}`,
      shown: "deno task test",
      command,
      build: null,
    },
    plain,
  ];
}
