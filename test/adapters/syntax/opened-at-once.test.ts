// Callers that open the parsers at the same time share one WebAssembly runtime.
import { execFileSync } from "node:child_process";
import { expect, it } from "vitest";

const script = `
  import { Parser } from "web-tree-sitter";
  import { openSyntax } from "./src/adapters/syntax/open.ts";
  const { init } = Parser;
  let starts = 0;
  Parser.init = () => ((starts += 1), init());
  const ports = await Promise.all([openSyntax(), openSyntax()]);
  const errors = ports.map((port) => port.parse("python", "a = 1").errors);
  console.log(JSON.stringify([starts, ...errors]));
`;

it("starts one runtime for two callers", () => {
  const printed = execFileSync(process.execPath, ["--input-type=module", "--eval", script]);
  expect(JSON.parse(printed.toString())).toEqual([1, [], []]);
});
