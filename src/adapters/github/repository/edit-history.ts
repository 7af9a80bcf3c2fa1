// GitHub's history of the text of an issue or a pull request.
import { z } from "zod";
import { writtenText } from "../api/written-text.ts";
import type { GraphqlClient } from "./pull-record.ts";

const versionShape = z.object({
  editedAt: z.string(),
  /** Despite its name, the whole text after the edit. Null if somebody deleted that version. */
  diff: writtenText.nullable(),
  /** Only a person has the id. */
  editor: z.object({ login: z.string(), databaseId: z.number().nullish() }).nullable(),
});

/** Oldest first. Empty where GitHub rejects the query. Throws OutsideError. */
export async function readEditHistory(
  graph: GraphqlClient,
  of: "issue" | "pullRequest",
  number: number,
) {
  const edits = z.object({ nodes: z.array(versionShape.nullable()) }).nullable();
  const found = await graph.read({
    doing: `reading who edited #${number}`,
    fields:
      `${of}(number: $number) { userContentEdits(first: 50) ` +
      "{ nodes { editedAt diff editor { __typename login ... on User { databaseId } } } } }",
    variables: { number },
    shape: z.object({ [of]: z.object({ userContentEdits: edits }).nullable() }),
  });
  const nodes = found.ok ? (found.value[of]?.userContentEdits?.nodes ?? []) : [];
  const versions = nodes.toReversed().map((one) => {
    const { databaseId: id, login = "" } = one?.editor ?? {};
    return {
      by: id ? { id, login } : null,
      at: Date.parse(one?.editedAt ?? ""),
      body: one?.diff ?? "",
      isDeleted: typeof one?.diff !== "string",
    };
  });
  // With a gap or in another order, one person's edit could be taken for another's.
  return versions.every(({ at }, i) => at >= (versions[i - 1]?.at ?? 0)) ? versions : [];
}
