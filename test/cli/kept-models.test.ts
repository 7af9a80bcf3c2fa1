// Which models may resume a kept run.
import { expect, it } from "vitest";
import { requireSameInputs } from "../../src/cli/resume.ts";

const resume = (were: string, are: string) => () => {
  const kept = { repo: "r", head: "h", title: "t", body: "b", judge: "j", seed: "1" };
  requireSameInputs("folder", { ...kept, models: [were] }, { models: [are] });
};

it("lets one server's model take over from another, but not from or for a book", () => {
  expect(resume("gpt-4.1-mini", "gpt-6.2-sol")).not.toThrow();
  expect(resume("book", "gpt-6.2-sol")).toThrow(
    "whose answers come from book, not from gpt-6.2-sol",
  );
  expect(resume("gpt-6.2-sol", "book")).toThrow("not from book");
});
