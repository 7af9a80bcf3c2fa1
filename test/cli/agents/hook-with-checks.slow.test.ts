// The hooks with real checks in the sandbox.
import { expect, it } from "vitest";
import { isolates } from "../../adapters/sandbox/opened.ts";
import { openLibrary, sound, throwing, writing } from "./library.ts";

/** A turn that this host has started. Any host may end it. */
async function startTurn(first: string) {
  const { hook, sh, folder } = openLibrary();
  const input = JSON.stringify({ session_id: "s", cwd: folder });
  const stop = async (host: string): Promise<Record<string, string>> => {
    const { code, out } = await hook([host], input);
    expect(code).toBe(0);
    return JSON.parse(out);
  };
  await hook([first, "--start"], input);
  return { sh, stop };
}

it.runIf(isolates)("hands a regression of a turn back once", async () => {
  const { sh, stop } = await startTurn("claude");
  sh(`${writing(throwing)}; save careless`);
  expect(await stop("claude")).toEqual({
    decision: "block",
    reason: expect.stringMatching(/initial\(""\)\n +before: ""\n +after: +throws TypeError/u),
  });
  sh("sed -i '1i // A comment moves the line.' index.js");
  expect(await stop("codex")).toEqual({ systemMessage: expect.stringContaining("still finds") });
});

it.runIf(isolates)("hands a broken test back, until it is fixed", async () => {
  const { sh, stop } = await startTurn("cursor");
  sh(writing("text.charAt(0)"));
  expect(await stop("cursor")).toEqual({
    followup_message: expect.stringContaining("first letter"),
  });
  sh(writing(sound));
  expect(await stop("gemini")).toEqual({});
});

it.runIf(isolates)("stops the push of a regression whose fix is not committed", async () => {
  const { hook, sh } = openLibrary();
  sh(`${writing(throwing)}; save careless; ${writing(sound)}`);
  const [from = "", to = ""] = sh("git rev-parse HEAD^ HEAD").split("\n");
  const range = { PRE_COMMIT_FROM_REF: from, PRE_COMMIT_TO_REF: to };
  const { code, out } = await hook(["pre-push"], "", range);
  expect([code, out]).toEqual([1, expect.stringMatching(/initial\(""\).*SKIP=quorum/su)]);
});

it.runIf(isolates)("does not hand back what was broken before the turn", async () => {
  const { hook, sh } = openLibrary();
  sh(writing("text"));
  await hook(["claude", "--start"]);
  sh("echo 'export const unit = 1;' >> index.js");
  expect(JSON.parse((await hook(["claude"])).out)).toEqual({
    systemMessage: expect.stringContaining("still finds"),
  });
});

it.runIf(isolates)("does not hold what a rebase brings against a push", async () => {
  const { hook, sh } = openLibrary();
  const from = sh("git rev-parse HEAD");
  sh(`${writing("text")}; save theirs; git update-ref refs/remotes/origin/main HEAD`);
  sh("echo more > README.md; save mine");
  expect((await hook(["pre-push"], "", { PRE_COMMIT_FROM_REF: from })).code).toBe(0);
});
