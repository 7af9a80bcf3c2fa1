// The hook that pre-commit runs before a push: only a proved regression stops the push.
import { checkText } from "../../features/check/report/result.ts";
import { commitBelow, commitOf, gitFields } from "../checkout/git.ts";
import { asInvoked, readHookInput } from "../terminal.ts";
import { checkInChild } from "./child-check.ts";
import { findCheckout } from "./turn.ts";

/** @returns the exit code. */
export async function checkPush(folder: string): Promise<number> {
  if (process.env["SKIP"]?.split(",").includes("quorum")) return 0;
  const [from, to] = await readRange();
  const place = findCheckout(folder);
  if (place === null) return skip("This folder is in no git repository with a commit.");
  const { top, head } = place;
  if (commitOf(top, to || head) !== head) {
    return skip("The commit that is being pushed is not the one that is checked out.");
  }
  // The range also holds what a merge or a rebase has brought, but a remote has that already.
  const known = ["--not", "--remotes", "--end-of-options", ...(from ? [from] : [])];
  const order = ["--ignore-missing", "--topo-order", "--parents"];
  const own = gitFields(top, "rev-list", ...order, head, ...known);
  if (own.length === 0) return skip("Every commit of this push is on a remote already.");
  const below = commitBelow(top, own, from || head);
  const base = below ? [`--base=${below}`] : [];
  const result = await checkInChild(top, ["--committed", ...base], 0);
  console.log(asInvoked(checkText(result)));
  if (result.verdict !== "regression") return 0;
  console.log("If this is intended, push with `SKIP=quorum git push`.");
  return 1;
}

/** pre-commit names none for a push that begins with the first commit. Git itself writes lines. */
async function readRange(): Promise<readonly (string | undefined)[]> {
  const { PRE_COMMIT_FROM_REF: from, PRE_COMMIT_TO_REF: to } = process.env;
  if (from || to) return [from, to];
  const [, local, , remote = ""] = (await readHookInput()).split(/\s/u);
  return [remote.replace(/^0+$/u, ""), local];
}

function skip(because: string): number {
  console.log(`Nothing was checked. ${because}`);
  return 0;
}
