// Which review comments ask for nothing.
import { expect, it } from "vitest";
import { isCourtesy } from "../../../src/core/review-comments/model/thanks-and-lgtm.ts";

it.each(["", "👍", "+1", "LGTM, thanks!", "> Rename it\n\nDone :tada:"])("%j is", (text) => {
  expect(isCourtesy(text)).toBe(true);
});

it.each(["Yes", "Is this ok?", "Thanks, but rename it", "```suggestion\n```", "名前を変えて"])(
  "%j is not",
  (text) => expect(isCourtesy(text)).toBe(false),
);
