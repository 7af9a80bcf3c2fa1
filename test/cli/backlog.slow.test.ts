// `quorum run` on several issue files, from a kill to answers before and after the merge.
import { execSync } from "node:child_process";
import { join } from "node:path";
import { expect, it } from "vitest";
import { scratch } from "../adapters/sandbox/install/registry.ts";
import { isolates, needsBubblewrap } from "../adapters/sandbox/opened.ts";
import { decidedBook } from "./decided.ts";
import * as halves from "./halves.ts";
import { inProcess } from "./in-process.ts";
import { quorum, type Ended } from "./quorum.ts";

it.skipIf(!isolates)(
  `works through a folder of issues${needsBubblewrap}`,
  async () => {
    const folder = scratch();
    const at = (name: string) => join(folder, name);
    halves.repository(at("repo"), halves.configured);
    halves.write(at("repo"), halves.installed);
    const second = "# Export\n\nFrom the index, round(2.5) should be 3.";
    halves.write(folder, {
      "all/2.md": halves.issue,
      "all/10.md": second,
      answers: decidedBook(1),
    });
    const flags = ["repo", "answers", "keep"].flatMap((flag) => [`--${flag}`, at(flag)]);
    const args = ["run", ...flags, "--issue", at("all")];
    function follow({ code, out, err }: Ended, verb: string): string {
      expect(code, out + err).toBe(0);
      const commands = out.match(new RegExp(`git -C \\S+ (?:fetch|${verb}) .*`, "gu")) ?? [];
      return execSync(commands.join(" && "), { encoding: "utf8", stdio: "pipe" });
    }

    const killed = await quorum(args, {
      NODE_OPTIONS: `--import ${import.meta.resolve("./killed-after.ts")}`,
      KILLED_AFTER: "1 of 2 issues merged",
    });
    expect(killed).toMatchObject({
      code: null,
      out: expect.stringContaining("#2 is 10.md: Export"),
    });
    const [one, two] = [at("all/2.md"), at("all/10.md")];
    const swapped = await inProcess(["run", "--issue", two, "--issue", one, ...flags]);
    expect(swapped.err).toContain("holds a run for another issue");
    const done = await inProcess(["run", "--issue", one, two, ...flags]);
    expect(follow(done, "diff")).toMatch(/export \{ round \}[^]*Math\.sign/u);
    expect(done.out).toContain("1. (#1) Text counts as its number.");
    expect(done.out).not.toMatch(/^#1 u1/mu);

    const answered = await inProcess([...args, "--choose", "1b"]);
    expect(follow(answered, "diff")).toMatch(/export \{ round \}[^]*"string"/u);
    follow(answered, "merge");
    const later = await inProcess([...args, "--choose", "2b"]);
    expect(follow(later, "diff").match(/^[-+] .*/gmu)).toEqual(["+  if (x === null) return NaN;"]);
  },
  240_000,
);
