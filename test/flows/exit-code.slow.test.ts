// A repository whose own test script prints only totals, from the issue to the pull request.
import { afterEach, expect, it } from "vitest";
import { isolates, opened } from "../sandbox/opened.ts";
import { edit, fix, quick, request, rounding, scripted } from "./scripted.ts";
import { tearDown } from "./stage.ts";

afterEach(tearDown);

const runner = `import { readFileSync } from "node:fs";
import { round } from "../round.mjs";
const rows = readFileSync("test/cases.txt", "utf8").trim().split("\\n").map((row) => row.split(" "));
const wrong = rows.filter(([x, y]) => round(Number(x)) !== Number(y));
for (const [x, y] of wrong) console.log(\`round(\${x}) is not \${y}\`);
console.log(\`\${rows.length - wrong.length} passed, \${wrong.length} failed\`);
process.exitCode = wrong.length;
`;

it.runIf(isolates)("is verified by its exit code, and the pull request says so", async () => {
  const files = {
    "round.mjs": rounding,
    "test/run.mjs": runner,
    "test/cases.txt": "2.5 3\n",
    ".github/quorum.yml": `${quick}test: node test/run.mjs\n`,
  };
  const code = fix("round.mjs");
  const script = {
    unit: "files: round.mjs\ntests: test/cases.txt",
    code,
    tests: "@@ test/cases.txt append\n```\n-2.5 -3\n```\n",
    first: `ANSWER\n${edit("round.mjs", "Math.round(x)", "Math.floor(x)")}`,
  };
  const sandbox = await opened();
  try {
    const s = await scripted(
      { ...script, later: `ANSWER anew\n${code}` },
      { files, bare: true, sandbox },
    );
    await s.labelled("quorum:auto", request);
    const { conclusion, gate, body } = await s.gated();
    expect(s.shown("code")).toContain("round(2.5) is not 3");
    expect(conclusion).toBe("success");
    expect(gate).toContain("the test command passed on this exact tree");
    expect(body).toMatch(
      /exit code is the evidence\. .* With the new tests it fails on the old code/u,
    );
  } finally {
    await sandbox.close();
  }
});
