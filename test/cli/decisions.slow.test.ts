// `quorum run --choose` overrules the decisions of a finished run that was kept.
import { execSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { isolates, needsBubblewrap } from "../adapters/sandbox/opened.ts";
import { decidedBook } from "./decided.ts";
import * as halves from "./halves.ts";
import { inProcess } from "./in-process.ts";
import { quorum, type Ended } from "./quorum.ts";

async function finishedRun(units: number) {
  const folder = mkdtempSync(join(tmpdir(), "quorum-decisions-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const repo = join(folder, "repo");
  halves.repository(repo, halves.configured);
  halves.write(repo, halves.installed);
  halves.write(folder, { issue: halves.issue, answers: decidedBook(units) });
  const flags = ["repo", "issue", "answers", "keep"];
  const args = ["run", ...flags.flatMap((flag) => [`--${flag}`, join(folder, flag)])];
  return {
    args,
    git: (command: string) =>
      execSync(`git -c user.name=A -c user.email=a@example.org ${command}`, {
        cwd: repo,
        stdio: "pipe",
      }),
    first: await inProcess(args),
    choose: (text: string) => inProcess([...args, "--choose", text]),
    /** Runs the printed commands that fetch the result and show its diff. */
    fetched: ({ code, out, err }: Ended): string => {
      expect(code, out + err).toBe(0);
      const commands = out.match(/git -C \S+ (?:fetch|diff) .*/gu) ?? [];
      return execSync(commands.join(" && "), { encoding: "utf8", stdio: "pipe" });
    },
  };
}

const callsIn = ({ out }: Ended): number => Number(/^(\d+) model calls/mu.exec(out)?.[1] ?? 0);

describe.skipIf(!isolates).each([1, 2])(`with %i units${needsBubblewrap}`, (n) => {
  it("carries out an answer once, in one short round, and refuses a wrong number", async () => {
    const { first, choose, fetched } = await finishedRun(n);
    expect(first.out).toMatch(/1\. Text counts as its number\.\s+`round\("2"\)` gives `2`/u);
    expect(first.out).toContain("run the same command with --choose 1b");
    expect(fetched(first)).not.toContain("NaN");
    expect(await choose("3b")).toMatchObject({
      code: 1,
      err: expect.stringContaining("there is no decision 3; the last is 2"),
    });

    const second = await choose("1b");
    expect(fetched(second)).toMatch(/"string"[^]*Math\.sign[^]*equal\(round\("2"\), NaN\)/u);
    expect(second.out).toMatch(/maintainer chose: Text is no number\.\s+\S+ gives `NaN`/u);
    expect(second.out).toContain("2. Null counts as zero.");
    expect(second.out).not.toContain("2 calls that were tried give the same as today");
    expect(callsIn(second) - callsIn(first)).toBe(3);

    const repeated = await choose("1b");
    expect([repeated.code, callsIn(repeated)]).toEqual([0, callsIn(second)]);
  });

  it.each(["merge --squash ", "merge --no-edit ", "cherry-pick --no-merges HEAD.."])(
    "follows up after git %s",
    async (how) => {
      const { first, choose, fetched, git } = await finishedRun(n);
      const merge = ({ out }: Ended): void => {
        git(`${how}${/ merge (quorum\/\S+)/u.exec(out)?.[1]}`);
        git("commit --allow-empty -m Later");
      };
      fetched(first);
      git("commit --allow-empty -m Other");
      expect((await choose("1b")).err).toContain("lacks the latest result");
      merge(first);

      const second = await choose("1b");
      expect(fetched(second).match(/^[-+] .*/gmu)).toEqual([
        '+  if (typeof x === "string") return NaN;',
      ]);
      expect(second.out).toContain("Understood: (1b) Text is no number. The work is merged");
      expect([callsIn(second), callsIn(await choose("1b"))]).toEqual([3, 3]);
      merge(second);
      expect((await choose("1b")).err).toContain("does that already");
      expect(fetched(await choose("2b")).match(/^[-+] .*/gmu)).toEqual([
        "+  if (x === null) return NaN;",
      ]);
    },
  );

  it("survives a kill, and takes own words after an answer has failed", async () => {
    const { args, choose, fetched } = await finishedRun(n);
    const killed = await quorum([...args, "--choose", "1b"], {
      NODE_OPTIONS: `--import ${import.meta.resolve("./killed-after.ts")}`,
      KILLED_AFTER: "verification passed",
    });
    expect(killed.code).toBeNull();
    expect(fetched(await choose("1b")).match(/"string"/gu)).toHaveLength(1);

    expect((await choose("2: Do the impossible")).out).toContain("no agent made the change");
    const last = await choose("2: Null is no number. Give NaN.");
    expect(fetched(last)).toMatch(/x === null[^]*"string"/u);
    expect(last.out).toContain("maintainer chose: Null is no number. Give NaN.");
  });
});
