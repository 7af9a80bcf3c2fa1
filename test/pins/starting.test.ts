// What people read when no run starts, and about the project that a run works on.
import { expect, it } from "vitest";
import {
  longIssue,
  malformedConfig,
  notAllowed,
} from "../../src/adapters/github/trigger/refusal-texts.ts";
import { targetMarkdown } from "../../src/core/report/run-conditions.ts";
import { fold, startedWith } from "../core/run/facts.ts";
import { titled } from "./titled.ts";

const chosen = (by: "line" | "paths") =>
  targetMarkdown(
    fold(
      startedWith({ project: { name: "shop", path: "apps/shop", format: null, lint: null, by } }),
    ),
  );

it("keeps the texts about the start of a run", async () => {
  const texts = titled({
    "no write access": notAllowed("tom"),
    "a long issue": longIssue(130_005, 65_536),
    "malformed settings": malformedConfig({ path: ".github/quorum.yml", mistakes: ["a mistake"] }),
    "a named project": chosen("line"),
    "a project by its paths": chosen("paths"),
  });
  await expect(texts).toMatchFileSnapshot("starting.txt");
});
