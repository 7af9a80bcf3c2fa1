// The file `forge.state`, in which the first local runs kept their branches and pull requests.
import { z } from "zod";

const forgePull = z.object({
  headRef: z.string(),
  headSha: z.string(),
  baseRef: z.string(),
  mergeCommit: z.string().nullable(),
});
const forgeIssue = z.object({
  number: z.number(),
  body: z.string().nullable(),
  state: z.string(),
  pull: forgePull.nullable(),
});
const forgeRepository = z.object({ issues: z.map(z.number(), forgeIssue) });
const forgeShape = z.object({
  version: z.literal(1),
  store: z.object({ repositories: z.map(z.number(), forgeRepository) }),
  refs: z.map(z.number(), z.map(z.string(), z.string())),
});

/** Throws if the file's content has another shape. */
export function fromForgeState(stored: unknown) {
  const { store, refs } = forgeShape.parse(stored);
  const all = [...store.repositories.values()].flatMap(({ issues }) => [...issues.values()]);
  const pulls = all.flatMap(({ number, state, pull }) => {
    if (pull === null) return [];
    const merge = pull.mergeCommit ? { head: pull.headSha, commit: pull.mergeCommit } : null;
    return { number, head: pull.headRef, base: pull.baseRef, closed: state === "closed", merge };
  });
  const issues = all.flatMap(({ number, body, pull }) =>
    pull ? [] : { number, body: body ?? "" },
  );
  return { refs: [...refs.values()].flatMap((one) => [...one]), records: { pulls, issues } };
}
