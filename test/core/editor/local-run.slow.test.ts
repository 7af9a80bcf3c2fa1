// `quorum run` with a large patch: the series is on the result branch, and the terminal lists it.
import { execSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { serve } from "../../../lab/timing/server.ts";
import { completion, saying } from "../../adapters/models/questions.ts";
import { isolates, needsBubblewrap } from "../../adapters/sandbox/opened.ts";
import { replyTo } from "../../cli/adding.ts";
import * as halves from "../../cli/halves.ts";
import { inProcess } from "../../cli/in-process.ts";
import { answerWith } from "./editing.ts";

const table = (name: string): string => {
  const rows = Array.from({ length: 248 }, (_, n) => `  "${name}${n}",\n`).join("");
  return `@@ src/${name}.js new\n\`\`\`\nexport const ${name} = [\n${rows}];\n\`\`\`\n`;
};

/** The lines have the numbers 1-250 in `a.js`, 251 in `add.js` and 252-501 in `b.js`. */
function largeReplyTo(request: string): string {
  if (request.includes("You are the editor"))
    return `ANSWER\n${answerWith("1-250", "252-501", "251")}`;
  const usual = replyTo(request).replace("files: src/add.js", "$&, src/a.js, src/b.js");
  return usual.includes("@@ src/add.js") ? `${usual}\n${table("a")}${table("b")}` : usual;
}

it.skipIf(!isolates)(`delivers a series to the user's repository${needsBubblewrap}`, async () => {
  const folder = mkdtempSync(join(tmpdir(), "quorum-series-"));
  const [repo, issue] = [join(folder, "repo"), join(folder, "issue.md")];
  halves.repository(repo, halves.configured);
  halves.write(repo, halves.installed);
  halves.write(folder, { "issue.md": "# Add numbers\n\nadd(1, 2) should be 3.\n" });
  const server = await serve(async (body) => Response.json(completion(saying(largeReplyTo(body)))));
  onTestFinished(() => {
    server.close();
    rmSync(folder, { recursive: true });
  });
  const { code, out, err } = await inProcess(["run", "--repo", repo, "--issue", issue], {
    OPENAI_BASE_URL: server.baseUrl,
    OPENAI_API_KEY: server.apiKey,
    QUORUM_MODEL: "m",
    QUORUM_PRICE_IN: "1",
    QUORUM_PRICE_OUT: "1",
    XDG_STATE_HOME: folder,
    TMPDIR: folder,
  });
  expect(code, out + err).toBe(0);
  expect(out).toContain("u1 is ordered into 3 tested commits");
  expect(out).toMatch(/in reading order\W+1\. Add part 1\s+2\. Add part 2\s+3\. Add part 3\n/u);

  execSync(/git -C \S+ fetch .*/u.exec(out)?.[0] ?? "false", { stdio: "pipe" });
  const branch = / merge (quorum\/\S+)/u.exec(out)?.[1];
  const log = halves.git(
    repo,
    "log",
    "--reverse",
    "--format=%s",
    "--name-only",
    `trunk..${branch}`,
  );
  expect(log.trim().split(/\n+/u).join(", ")).toBe(
    "Add part 1, src/a.js, Add part 2, src/b.js, Add part 3, src/add.js, test/add.test.js",
  );
});
