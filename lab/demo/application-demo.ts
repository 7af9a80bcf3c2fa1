// `demo --application`: an issue of the sample application, tried in a real browser. The forge then
// serves the pull request, with its pictures, until the demo is interrupted.
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parse } from "yaml";
import { z } from "zod";
import { completeSample } from "../../src/adapters/answer-book/model.ts";
import { openSandbox } from "../../src/adapters/sandbox/sandbox.ts";
import { findChromium } from "../../src/adapters/sandbox/services/browser.ts";
import { splitIssue } from "../../src/cli/issue-file.ts";
import { Refusal } from "../../src/cli/verb.ts";
import { packageFile, packageText } from "../../src/core/package-files.ts";
import { outcomeText } from "../../src/cli/ending.ts";
import type { Model } from "../../src/engine/ports.ts";
import { openSite } from "../forge/site/site.ts";
import { featureLine } from "./feature-story.ts";
import { workOnForge } from "./forge-host.ts";

const noBrowser =
  "This demo needs Chromium (sudo apt-get install chromium). " +
  "`npm run demo -- --series` runs without a browser.";

/** @param say tells a step of the story. */
export async function playApplication(say: (line: string) => void, stop: AbortSignal) {
  if (findChromium() === undefined) throw new Refusal(noBrowser);
  const opened = await openSandbox({});
  if (!opened.ok) throw new Refusal(`No sandbox: ${opened.error.because} ${opened.error.remedy}`);
  const folder = mkdtempSync(join(tmpdir(), "quorum-demo-"));
  const issue = splitIssue(packageText("sample/due-dates/issue.md"));
  try {
    const result = await workOnForge({
      folder,
      issue,
      stop,
      say,
      narrate: featureLine,
      name: "errands",
      fill: async ({ admin }, repository) => {
        await admin.pushDirectory(repository, packageFile("sample/application"), "Add Errands");
      },
      sandbox: opened.value,
      model: preparedModel(),
      models: ["prepared"],
      hasSetupAgent: true,
      seed: "demo",
      test: null,
      spacingMs: 20,
    });
    try {
      const { run, forge, repository } = result;
      if (run.phase.kind !== "review") throw new Refusal(outcomeText(run).join("\n"));
      openSite({ forge, name: repository, draft: issue });
      console.log(`\nThe pull request stays at this address until you press Ctrl-C:`);
      console.log(`${forge.url}/${repository}/pull/${run.final.number}`);
      if (!stop.aborted) await once(stop, "abort");
    } finally {
      await result.close();
    }
  } finally {
    await opened.value.close();
    rmSync(folder, { recursive: true, force: true });
  }
}

/** Gives each role its next prepared reply, and leaves things as they are after the last. */
function preparedModel(): Model {
  const replies = z
    .record(z.string(), z.array(z.string()))
    .parse(parse(packageText("sample/due-dates/replies.yaml")));
  return {
    costMax: () => 0,
    sample(prompt) {
      const { task } = prompt.about;
      const own = replies[task.role === "examine" ? task.purpose : task.role];
      const text = own?.[prompt.turns?.length ?? 0] ?? "ANSWER as it is";
      return Promise.resolve(completeSample(prompt, text));
    },
  };
}
