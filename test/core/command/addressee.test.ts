// Whom a comment speaks to.
import { expect, it } from "vitest";
import { addresseeOf } from "../../../src/core/command/addressee.ts";

it.each([
  ["@octo I would split this line. What do you think?", "colleague"],
  ["Is this safe, @acme/security?", "colleague"],
  ["I'd like @octo's opinion first.", "colleague"],
  ["Alice, I think we should discuss this on Monday", "colleague"],
  ["Sally, can we talk first?", "colleague"],
  ["Alice, let's talk later. @quorum rename it.", "quorum"],
  ["Helper, what do you think?", "anybody"],
  ["Actually, we can discuss that later. Rename it.", "anybody"],
  ["Agreed, we can talk later, but rename it now.", "anybody"],
  ["Minor, we should discuss this in the README.", "anybody"],
  ["cc @octo", "colleague"],
  ["@octo do you think @quorum got this right?", "colleague"],
  ["> @quorum rename it\n\n@octo are you sure?", "colleague"],
  ["@Quorum please rename it", "quorum"],
  ["Rename it @helper[bot]", "quorum"],
  ["@octo you win. @quorum split it.", "quorum"],
  ["/quorum fix Ask @octo", "quorum"],
  ["Add a @param, and use @scope/name.", "anybody"],
  ["`@cache` is missing; write to ann@example.org", "anybody"],
  ["This should be @Transactional", "anybody"],
  ["Can you make this @Transactional?", "anybody"],
  ["Could you mark the helper as @internal?", "anybody"],
  ["Mark it @internal please", "anybody"],
  ["This breaks with @babel/core 7, fix it", "anybody"],
  ["What do you think @octo?", "colleague"],
  ["I leave this to @octo.", "colleague"],
  ["As @octo said, rename it.", "anybody"],
  ["Rename it. cc @octo", "anybody"],
  ["```suggestion\n@cache\n```", "anybody"],
])("%j speaks to: %s", (text, addressee) => {
  expect(addresseeOf(text, "helper")).toBe(addressee);
});
