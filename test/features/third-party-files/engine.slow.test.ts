// Files that an agent copies from an installed package, in the real sandbox.
import { describe, expect, it } from "vitest";
import { winnerFrom } from "../../../src/core/election/winner.ts";
import { assert } from "../../../src/core/kernel.ts";
import { electedPhase } from "../../../src/core/run/unit/state.ts";
import { withChanges } from "../../../src/core/tree.ts";
import type { Workplace } from "../../../src/engine/agents/agents.ts";
import { copiedFiles } from "../../../src/features/third-party-files/report.ts";
import { isolates, needsBubblewrap } from "../../adapters/sandbox/opened.ts";
import { pathAt } from "../../core/patch/trees.ts";
import { stateOf } from "../../core/run/facts.ts";
import {
  ask,
  coding,
  examining,
  fenced,
  inSandbox,
  passing,
} from "../../engine/agents/workplace.ts";

const sandboxed = await inSandbox();

/** Stands for an install, of a package that only a repository with this manifest has. */
const install = String.raw`[ -e requirements.txt ] || exit 0
mkdir -p node_modules/ui && cd node_modules/ui
{ printf 'eval("\342\200\213");'; yes 'secretWord(1);' | head -100000 | tr -d '\n'; } > bundle.js
{ printf '\211PNG\0'; seq 100; } > icon.png
{ printf 'export const space = "\342\200\213";\n'; seq 30 | sed 's,^,// ,'; } > short.js
yes 'AAAA,' | head -500000 | tr -d '\n' > bundle.js.map
`;
const files = { "install.sh": install, "requirements.txt": "ui\n" };
const repository = () => sandboxed({ config: { test: passing, setup: "sh install.sh" }, files });

async function solve(place: Workplace, command: string) {
  const replies = [`SHELL\n${fenced(command)}`, "ANSWER\nsummary: Adds.", "ANSWER as it is"];
  const done = await ask(place, coding, ...replies);
  assert(done.answer.kind === "code", `the answer counts: ${JSON.stringify(done.answer)}`);
  return { ...done, patch: done.answer, copied: done.answer.generation?.copied };
}

describe.skipIf(!isolates)(`a copy from an installed package${needsBubblewrap}`, () => {
  it("raises no flag, is shown to no agent, and is named with its origin", async () => {
    const place = repository();
    const { patch, told } = await solve(place, "cp -r node_modules/ui static");
    expect(told.join("\n")).toMatch(/Undone: static\/bundle.js.map .* The limit is/u);
    expect(patch).toMatchObject({ flags: [], warned: [], lines: 0 });
    expect(patch.diff).not.toContain("secretWord");

    const examined = await ask(place, examining(patch), "ANSWER as it is", "ANSWER as it is");
    expect(examined.seen.join("\n")).not.toMatch(/secretWord|export const space/u);
    expect(examined.answer).toMatchObject({ kind: "code", flags: [], unread: [] });

    const state = stateOf(place.run, 0);
    assert(state.phase.kind === "voting", "the unit is in its election");
    const won = winnerFrom(state.phase.election, { patch, findings: [] }, { observes: true });
    const units = [{ ...state, phase: electedPhase(won) }];
    expect(
      copiedFiles({ ...place.run, units })[0]
        ?.split("\n")
        .slice(1),
    ).toEqual([
      "- `static/bundle.js` from `ui/bundle.js`",
      "- `static/icon.png` from `ui/icon.png`",
      "- `static/short.js` from `ui/short.js`",
    ]);
  });

  it("is looked up before a rule refuses it, however short it is", async () => {
    const { patch, copied } = await solve(repository(), "cp node_modules/ui/short.js space.js");
    expect([patch.flags, copied]).toEqual([[], [{ path: "space.js", origin: "ui/short.js" }]]);
  });

  it("is found in the base's install after the package was removed", async () => {
    const usual = repository();
    const tree = withChanges(usual.tree, [{ path: pathAt("requirements.txt"), entry: null }]);
    const place = { ...usual, tree, firstTree: async () => usual.tree };
    const { copied } = await solve(place, String.raw`{ printf '\211PNG\0'; seq 100; } > icon.png`);
    expect(copied).toEqual([{ path: "icon.png", origin: "ui/icon.png" }]);
  });

  it("waits for a person if the original was planted by the shell or the patch", async () => {
    const plant = "echo 'f();' >> node_modules/ui/bundle.js";
    const command = `${plant}; cp node_modules/ui/bundle.js ui.js; echo "cp ../../ui.js ." >> install.sh`;
    const { patch, copied } = await solve(repository(), command);
    expect(copied).toBeUndefined();
    expect(patch.flags).toEqual(expect.arrayContaining(["file-kind", "invisible"]));
  });
});
