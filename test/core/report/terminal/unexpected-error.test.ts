// The words of a command that ended as nobody expected.
import { describe, expect, it } from "vitest";
import {
  unexpectedErrorText,
  type ErrorCause,
} from "../../../../src/core/report/terminal/unexpected-error.ts";

const words = (cause: ErrorCause, folder: string | null = null): string =>
  unexpectedErrorText(cause, { command: "run --repo .", folder });

describe("the words of cause", () => {
  it("say of a full disk what is kept and what to do", () => {
    const cause = { kind: "disk full", said: "ENOSPC: no space left on device, write" } as const;
    expect(words(cause, "/tmp/quorum-run-1")).toMatchInlineSnapshot(`
      "The disk is full (ENOSPC: no space left on device, write).
      Progress so far is saved in /tmp/quorum-run-1.
      Free up space, then run the same command again."
    `);
  });

  it("say where permission, a path or a program is missing", () => {
    const said = "EACCES: permission denied, mkdir '/srv/data'";
    expect(words({ kind: "not permitted", said })).toMatchInlineSnapshot(`
      "Permission denied (EACCES: permission denied, mkdir '/srv/data').
      Check the folder's owner and permissions, then run the same command again."
    `);
    const gone = "ENOENT: no such file or directory, mkdtemp '/none/quorum-run-XXXXXX'";
    expect(words({ kind: "no such path", said: gone })).toMatchInlineSnapshot(`
      "A file or folder was not found (ENOENT: no such file or directory, mkdtemp '/none/quorum-run-XXXXXX').
      Check that the given paths and TMPDIR exist, then run the same command again."
    `);
    expect(words({ kind: "program missing", said: "spawn git ENOENT" })).toMatchInlineSnapshot(`
      "A required program is missing (spawn git ENOENT).
      \`npm run quorum -- doctor\` says what is missing and how to install it."
    `);
  });

  it("add nothing to a sentence of our own but where the data is", () => {
    const cause = { kind: "outside error", said: "the journal a.db is taken." } as const;
    expect(words(cause)).toBe("The journal a.db is taken.");
    expect(words(cause, "/tmp/x")).toMatch(/taken\.\nProgress so far .* \/tmp\/x\.$/);
  });

  it("ask to report a bug, in one line without control characters", () => {
    expect(words({ kind: "bug", said: "no unit\n7\u001b[31m" }, "/tmp/x")).toMatchInlineSnapshot(`
      "Unexpected error: no unit 7. This is a bug in Quorum.
      Progress so far is saved in /tmp/x.
      Please open an issue and include the output of:
        LOG_LEVEL=debug npm run quorum -- run --repo ."
    `);
  });
});
