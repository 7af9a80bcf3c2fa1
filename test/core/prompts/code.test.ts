// Authors are told beforehand what a red flag would otherwise tell them after their answer.
import { expect, it } from "vitest";
import { askCode } from "../../../src/core/prompts/code.ts";

it("tells an author not to import a package that only comes with another", () => {
  const { task } = askCode(
    [],
    { role: "code", round: 0, n: 0 },
    {
      filesMax: null,
      duties: null,
      refactors: false,
      readsIssue: true,
      request: "",
      instructions: [],
    },
  );
  expect(task).toContain("neither lists nor imports, even if it is installed");
});
