// The real run at its final pull request: the steps that only that model has, and its state.
import { assert, type Sha } from "../../src/core/kernel.ts";
import { pullRequestActions } from "../../src/core/pull-request/next.ts";
import { finalStandingOf, pullRequestOf } from "../../src/core/pull-request/record.ts";
import { allDueActions } from "../../src/core/run/next.ts";
import { approve } from "../simulate/hub.ts";
import { fold, openProduct, perform, pushByHand, take, tipOf, type Product } from "./product.ts";
import { maintainer } from "./scene.ts";
import type { State, Step } from "./trail.ts";
import { lineOf, named } from "./view.ts";

/** Takes both units through their gates, up to where the final pull request is ready. */
export async function openFinalProduct(start: State): Promise<Product> {
  const product = await openProduct(({ config, ...started }) => {
    const merge = { ...config.merge, approvals: Number(start["final.needs"]) };
    return { ...started, follows: true, config: { ...config, merge } };
  });
  fold(product, [{ kind: "approved", at: 0, by: maintainer }]);
  while (product.loaded.run.phase.kind !== "review") {
    const next = allDueActions(product.loaded.run).find(({ action }) => action.kind !== "publish");
    assert(next !== undefined, "the run goes on");
    product.now = Math.max(product.now + 1000, next.due);
    if (next.action.kind === "pollPull")
      product.github.ci.set(next.action.head, { at: 0, green: true });
    fold(product, await perform(product, next.action, "forA"));
  }
  return product;
}

function finalPullOf({ github, loaded }: Product) {
  const pull = github.pulls.find(({ number }) => number === loaded.run.final.number);
  assert(pull !== undefined, "the final pull request is open");
  return pull;
}

/** As `take`. A minute passes with each step, so that main is still by the next poll. */
export async function takeFinal(product: Product, step: Step): Promise<string | null> {
  const { github, loaded } = product;
  const pull = finalPullOf(product);
  const head = tipOf(github, pull.branch);
  product.now += loaded.run.started.pace.pollMs;
  switch (step.name) {
    case "approveFinal":
      approve(pull, product.now);
      return null;
    case "oppose":
      pull.changesRequestedBy = ["reviewer"];
      return null;
    case "dismiss":
      Object.assign(pull, { approvedBy: [], changesRequestedBy: [] });
      return null;
    case "check":
      github.ci.set(head, { at: product.now, green: step.detail === "green" });
      return null;
    case "pushBase":
      pushByHand(product, "main", "on-main.txt");
      return null;
    case "mergeFinal":
      Object.assign(pull, { state: "merged", mergedHead: head, mergeCommit: head });
      return null;
  }
  // Any poll may be one that a webhook has asked for.
  loaded.pollAt.set("pollFinal", product.now);
  const refusal = await take(product, step);
  // An approval is of one commit.
  if (tipOf(github, pull.branch) !== head) pull.approvedBy = [];
  return refusal;
}

/** The state under the names and numbers of model/final.pml. */
export function finalViewOf(product: Product): State {
  const { github, loaded, running, gates } = product;
  const { run } = loaded;
  const { ready } = run.final;
  assert(ready !== undefined, "the final pull request is ready");
  const line = lineOf(run, github);
  const numberOf = (head: string | null | undefined) =>
    head ? line.findIndex((one: Sha) => one === head) - line.indexOf(ready.first) + 1 : 0;
  const pull = pullRequestOf(run, "final");
  const due = pullRequestActions(run, "final").map(([{ kind }]) => kind);
  const tip = tipOf(github, run.branch.name);
  return Object.fromEntries([
    ...named("run", { phase: run.phase.kind, result: running?.events.at(-1)?.kind }),
    ...named("final", {
      known: numberOf(pull.head),
      verified: numberOf(ready.verified.head),
      tip: numberOf(tip),
      approved: pull.approvedBy.length > 0,
      opposed: pull.changesRequestedBy.length > 0,
      problem: pull.problem !== undefined,
      gated: numberOf(ready.gate?.head),
      gate: ready.gate?.standing,
      ci: pull.ci?.ci,
      update: ready.update ? (ready.update.isVerified ? "tried" : "begun") : 0,
      mergeable: gates.get(tip) === "success" || gates.get(tip) === "neutral",
      ...(run.phase.kind !== "done" && { standing: finalStandingOf(run) }),
      gateDue: due.includes("gateFinal"),
      due: due.find((kind) => kind === "verifyFinal" || kind === "pushFinal"),
    }),
  ]);
}
