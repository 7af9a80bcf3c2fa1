// How the lines of an examiner's or a voter's answer are read.
import { expect, it } from "vitest";
import { readClaims } from "../../../src/core/prompts/examine.ts";

it.each([
  ["12", "#12"],
  ["`12`", "#12"],
  ["#12", "#12"],
  ["12 + f(1)", "12 + f(1)"],
])("takes the call %s for %s, as a bare number can only mean a probe's row", (written, call) => {
  const { claims } = readClaims(`fault: It is wrong.\ncall: ${written}\nshould: 5`);
  expect(claims).toMatchObject([{ call, should: "5" }]);
});
