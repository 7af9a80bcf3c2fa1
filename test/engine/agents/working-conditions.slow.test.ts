// What an agent is told before it starts, so that it need not learn it from a failure.
import { describe, expect, it } from "vitest";
import { assert } from "../../../src/core/kernel.ts";
import { withBaseFindings } from "../../../src/core/run/base-tests.ts";
import { isolates } from "../../adapters/sandbox/opened.ts";
import { examined } from "../../core/run/answers.ts";
import {
  ask,
  coding,
  examining,
  inSandbox,
  patchOf,
  right,
  swap,
  votingOn,
  workplace,
} from "./workplace.ts";

const sandboxed = await inSandbox();
const patch = patchOf(swap(right));
const approve = "ANSWER\napprove";

it.each([coding, examining(patch)])("names the protected files to the role $role", async (task) => {
  const files = {
    ".github/a.yml": "",
    ".github/quorum.yml": "",
    "setup.cfg": "",
    "tox.ini": "",
    Makefile: "",
  };
  const place = workplace({ files, unit: { files: ["src/round.mjs", "Makefile"] } });
  const { seen } = await ask(place, task, "ANSWER as it is");
  expect(seen[0]).toContain("reads that diff first: setup.cfg, tox.ini, Makefile, .github/.");
  expect(seen[0]).toContain("The plan names: Makefile.");
  expect(seen[0]).toContain("files of their kind: .github/quorum.yml.");
});

it.each([examining(patch), votingOn(patch)])(
  "demands no probe of the role $role where none can run",
  async (task) => {
    const { prompts } = await ask(workplace(), task, "ANSWER as it is");
    expect(prompts[0]?.system.match(/\w+ probes?\b/gu)).toEqual(["No probe"]);
  },
);

it("lists no call as working today that reports an error", async () => {
  const changed = ["-2", "exits with code 2", "(1, {'error': 'no'})", "(1, {'error': 'no'})"].map(
    (today, i) => ({ input: `f(${i})`, today, after: "0", kind: "asked", why: "" }) as const,
  );
  const { examination } = examined(patch);
  assert(examination !== undefined, "it is examined");
  const comparison = { ...examination.comparison, changed };
  const task = votingOn({ ...patch, examination: { ...examination, comparison } });
  const { prompts } = await ask(workplace(), task, approve);
  expect(prompts[0]?.user.match(/^(?:<calls whose result|<examples of calls|f\(\d\))/gmu)).toEqual([
    "<calls whose result",
    "f(0)",
    "<examples of calls",
    "f(1)",
    "f(2)",
  ]);
});

it("tells the brief's author which files are protected, and which can never change", async () => {
  const place = workplace({ files: { "tox.ini": "", CODEOWNERS: "" } });
  const { seen } = await ask(place, { role: "brief", faults: [] });
  expect(seen[0]).toContain("\ntox.ini\nThese never change: CODEOWNERS.");
});

it("names the tests that fail on the base", async () => {
  const place = workplace();
  const test = { command: "npm test", source: "package.json", build: null };
  const counts = { passed: 1, failed: 3, skipped: 0 };
  const findings = { test, counts, red: ["needs a network"], lines: [], warnings: [] };
  const { seen } = await ask(
    { ...place, run: withBaseFindings(place.run, findings) },
    coding,
    swap(right),
  );
  expect(seen[0]).toMatch(/<tests that fail already.*\n.*\nneeds a network\nand 2 more\n/u);
});

it("does not take an author's own comments for a rule of the repository", async () => {
  const docs = { adds: true, brought: ["comments"], lacks: [], ran: 0, unrun: 0 } as const;
  const { seen } = await ask(workplace(), votingOn({ ...patch, docs }), approve);
  expect(seen[0]).not.toContain("expects documentation");
});

describe.skipIf(!isolates)("with a sandbox", () => {
  it("names the formatter's command", async () => {
    const place = sandboxed({ config: { format: "touch {files}" } });
    const run = { ...place.run, baseTests: { kind: "due" } as const };
    const { seen } = await ask({ ...place, run }, coding, swap(right));
    expect(seen[0]).toContain("`touch FILES`");
  });

  it("names the optional packages that are missing, and no others", async () => {
    const files = {
      "a.py":
        "try:\n    import json\nexcept ImportError: pass\ntry:\n    from absent_a.b import c\n",
      "test/test_a.py": 'pytest.importorskip("absent_b")\npytest.importorskip("a")\n',
      "package.json": '{ "peerDependenciesMeta": { "absent-c": { "optional": true } } }',
    };
    const { seen } = await ask(sandboxed({ files }), votingOn(patch), approve);
    expect(seen[0]).toContain("cannot install them: absent-c, absent_a, absent_b. Code");
  });
});
