// A small library in git, and the hook as a host calls it.
import { execFile } from "node:child_process";
import { mkdtempSync, realpathSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { onTestFinished } from "vitest";
import { top } from "../../tidy/source.ts";
import { repositoryAfter, runScript } from "../checkout/repository.ts";
import { nodeTest } from "../halves.ts";
import { bare, type Ended } from "../quorum.ts";

/** A shell command that gives the library's one function this body. */
export const writing = (body: string): string =>
  `printf 'export function initial(text) {\\n  return %s;\\n}\\n' '${body}' > index.js`;

export const [sound, throwing] = ["text.charAt(0).toUpperCase()", "text[0].toUpperCase()"];

export function emptyFolder(): string {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), "quorum-agents-")));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  return folder;
}

export function openLibrary() {
  const folder = realpathSync(
    repositoryAfter(`${writing(sound)}
    echo '{"type": "module", "main": "index.js"}' > package.json
    mkdir .github; echo 'test: ${nodeTest}' > .github/quorum.yml
    echo 'import assert from "node:assert"; import { test } from "node:test";
    import { initial } from "./index.js";
    test("first letter", () => { assert.equal(initial("ab"), "A"); });' > index.test.js
    save library`),
  );
  const cache = emptyFolder();
  const sh = (script: string): string => runScript(folder, script);
  const hook = (args: readonly string[], input = "", env: Record<string, string> = {}) =>
    new Promise<Ended>((resolve) => {
      const child = execFile(
        process.execPath,
        [join(top, "bin/quorum.js"), "hook", ...args],
        { cwd: folder, env: { ...bare, QUORUM_CACHE: cache, ...env } },
        (_, out, err) => resolve({ code: child.exitCode, out, err }),
      );
      child.stdin?.on("error", () => {}).end(input);
    });
  return { folder, cache, sh, hook };
}
