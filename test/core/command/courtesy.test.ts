// Which review comments ask for nothing.
import { expect, it } from "vitest";
import { wishIn } from "../../../src/core/messages/model/fixed-rules.ts";
import { isCourtesy } from "../../../src/core/review-comments/model/thanks-and-lgtm.ts";

it.each(["", "👍", "+1", "LGTM, thanks!", "> Rename it\n\nDone :tada:"])("%j is", (text) => {
  expect(isCourtesy(text)).toBe(true);
});

it.each(["Yes", "Is this ok?", "Thanks, but rename it", "```suggestion\n```", "名前を変えて"])(
  "%j is not",
  (text) => expect(isCourtesy(text)).toBe(false),
);

it.each(["-1", ":-1:", "−1", "👎", "👎🏽", ":thumbsdown:", "❌", "🚫", "⛔", "😕", ":(", "❓", "？"])(
  "%j objects, even beside praise",
  (sign) => {
    expect(isCourtesy(sign)).toBe(false);
    expect(wishIn(`OK ${sign}`, true)).toBeUndefined();
    expect(isCourtesy(`> ${sign}\n\nThanks :+1: 🎉`)).toBe(true);
  },
);
