// Whom a comment speaks to.
import { expect, it } from "vitest";
import { addresseeOf, mayNamePerson, reviewWordsIn } from "../../../src/core/command/addressee.ts";

it.each([
  ["@octo I would split this line. What do you think?", "colleague"],
  ["Is this safe, @acme/security?", "colleague"],
  ["Alice, let's talk later. @helper rename it.", "quorum"],
  ["Helper, what do you think?", "anybody"],
  ["Actually, we can discuss that later. Rename it.", "anybody"],
  ["Agreed, we can talk later, but rename it now.", "anybody"],
  ["Minor, we should discuss this in the README.", "anybody"],
  ["@octo do you think @helper got this right?", "colleague"],
  ["> @helper rename it\n\n@octo are you sure?", "colleague"],
  ["@Helper please rename it", "quorum"],
  ["Rename it @helper[bot]", "quorum"],
  ["Is this right, @quorum?", "colleague"],
  ["@octo you win. @helper split it.", "quorum"],
  ["/quorum fix Ask @octo", "quorum"],
  ["Add a @param, and use @scope/name.", "anybody"],
  ["`@cache` is missing; write to ann@example.org", "anybody"],
  ["This should be @Transactional", "anybody"],
  ["Can you make this @Transactional?", "anybody"],
  ["Could you mark the helper as @internal?", "anybody"],
  ["Mark it @internal please", "anybody"],
  ["This breaks with @babel/core 7, fix it", "anybody"],
  ["As @octo said, rename it.", "anybody"],
  ["Rename it. cc @octo", "anybody"],
  ["```suggestion\n@cache\n```", "anybody"],
])("%j speaks to: %s", (text, addressee) => {
  expect(addresseeOf(text, "helper")).toBe(addressee);
});

it.each([
  "I'd like @octo's opinion first.",
  "Alice, I think we should discuss this on Monday",
  "Sally, can we talk first?",
  "cc @octo",
  "What do you think @octo?",
  "I leave this to @octo.",
  "Alice, I disagree",
  "I disagree, Alice.",
  "Hallo Jörg, lieber nicht",
])("leaves %j to a model", (text) => {
  expect([addresseeOf(text), mayNamePerson(text)]).toEqual(["anybody", true]);
});

it.each(["Rename it, please.", "Use `@cache`.", "> Alice, no\n\nRename it."])(
  "%j names nobody",
  (text) => {
    expect(mayNamePerson(text)).toBe(false);
  },
);

it.each([
  ["Rename it.", {}, false, "Rename it."],
  ["/quorum fix Rename it.", {}, false, "/quorum fix Rename it."],
  ["/quorum fix Rename it.", { takesFix: true }, true, ""],
  ["Rename it.\n/quorum retry", {}, true, "Rename it."],
  ["This is wrong.\n/quorum stop", {}, true, ""],
  ["`/quorum retry`", {}, true, ""],
  ["@helper please merge this", {}, true, ""],
  ["@helper please merge this", { isSummary: false }, false, "@helper please merge this"],
])(
  "divides %j in a review %j between the handler and the poll",
  (body, place, hasOrder, remark) => {
    expect(reviewWordsIn({ body, app: "helper", isSummary: true, ...place })).toMatchObject({
      hasOrder,
      remark,
    });
  },
);
