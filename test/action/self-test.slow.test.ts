// `self-test: true` through the action's entry, on a folder laid out like a runner.
import { chmodSync, readdirSync } from "node:fs";
import { resolve } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { isolates, needsBubblewrap } from "../adapters/sandbox/opened.ts";
import { committed, everythingIn, installed, write } from "../cli/halves.ts";
import {
  canary,
  onRunner,
  removeCompiled,
  runNode,
  setUpNode,
  type Runner,
} from "./runner-layout.ts";

afterAll(removeCompiled);

const selfTest = (runner: Runner, more = {}) =>
  runNode(runner, [resolve("bin/action.js")], { "INPUT_SELF-TEST": "true", ...more });

describe.skipIf(!isolates)(`the action's self-test${needsBubblewrap}`, () => {
  it(
    "looks for what the runner holds, runs the sample, and leaves nothing behind",
    () =>
      onRunner(committed, async (runner) => {
        setUpNode(runner);
        write(runner.workspace, installed);
        const state = () => [everythingIn(runner.workspace), readdirSync(runner.env.RUNNER_TEMP)];
        const before = state();
        const { code, output } = await selfTest(runner);
        expect(output).toContain("dependencies: node_modules agrees with package-lock.json");
        expect(output).toContain("Hidden from tested code: the token that the checkout left.");
        expect(output).toMatch(/Hidden from tested code: .*runners\/2\.330\.0\/\.credentials/u);
        expect(output).toMatch(/6 of 6 units verified and merged\.\n.*The self-test passed\.\n$/u);
        expect(code).toBe(0);
        expect(state()).toEqual(before);
      }),
    180_000,
  );

  it("fails if tested code can read the checkout token or the runtime token", () =>
    onRunner(committed, async (runner) => {
      const [names, grep] = [["checkout", "runtime"], "node_modules/.bin/grep"];
      // Too large to be searched when it is staged.
      const dump = (name: string) => " ".repeat(2 * 1024 * 1024) + canary(name);
      const dumps = Object.fromEntries(
        names.map((name) => [`node_modules/sign/${name}`, dump(name)]),
      );
      write(runner.workspace, { ...installed, ...dumps, [grep]: "" });
      chmodSync(resolve(runner.workspace, grep), 0o755);
      const { code, output } = await selfTest(runner);
      for (const name of names) {
        expect(output).toMatch(
          RegExp(`^::error::.* /w/node_modules/sign/${name} holds a secret`, "mu"),
        );
        expect(output).not.toContain(canary(name));
      }
      expect(code).toBe(1);
    }));

  it("fails with the remedy where there is no sandbox", () =>
    onRunner(null, async (runner) => {
      expect(await selfTest(runner, { HOME: "/usr/share" })).toEqual({
        code: 1,
        output: expect.stringMatching(/^::error::.* is below \/usr.* Move the runner/u),
      });
    }));
});
