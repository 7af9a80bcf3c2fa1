// The replies to `ping` and `config`, the check of the settings, and the comment of a vote.
import { expect, it } from "vitest";
import { malformedConfig } from "../../src/adapters/github/trigger/refusal-texts.ts";
import { pingReply } from "../../src/core/command/replies.ts";
import { defaultConfig } from "../../src/core/config/settings.ts";
import { ok } from "../../src/core/kernel.ts";
import { headlineSentence } from "../../src/core/report/headline.ts";
import { settingsInEffect, settingsReport } from "../../src/core/report/settings.ts";
import { withFeatureState } from "../../src/core/run/state.ts";
import { undecided } from "../../src/features/vote/model/result.ts";
import { voteComment } from "../../src/features/vote/report/comment.ts";
import { base, fold, maintainer, plus, startedWith } from "../core/run/facts.ts";
import { titled } from "./titled.ts";

it("keeps the texts about settings and access", async () => {
  const path = ".github/quorum.yml";
  const config = { ...defaultConfig, budget: { ...defaultConfig.budget, runUsd: 7 } };
  const texts = titled({
    ping: [pingReply("ann", "write"), pingReply("tom", "triage")],
    config: settingsInEffect({ config, sources: [path] }).replace(/(?<=<\/summary>)[^]*/u, ""),
    check: settingsReport([ok({ config, sources: [path] })], [], false).summary,
    mistakes: malformedConfig({ path, mistakes: ["MISTAKE"] }),
  });
  await expect(texts).toMatchFileSnapshot("settings.txt");
});

it("keeps the texts of a vote", async () => {
  const pulls = [2, 3].map((number) => ({ number, head: base, base, isFork: false }));
  const run = fold(startedWith({ check: { head: base, branch: "main", pulls } }));
  const result = { ...undecided(""), verdict: "elected", winner: "#2", because: null } as const;
  const texts = titled({
    status: headlineSentence(run, 1200),
    elected: voteComment(withFeatureState(run, "vote", { result }), null),
    stopped: voteComment(plus(run, { kind: "stopped", at: 0, by: maintainer }), null),
  });
  await expect(texts).toMatchFileSnapshot("votes.txt");
});
