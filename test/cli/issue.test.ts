// Issue files as editors and shells write them.
import { expect, it } from "vitest";
import { decodeIssue, splitIssue } from "../../src/cli/issue.ts";

const text = "\uFEFF# Größe\r\n\r\n    code\r\nmore\r\n";

it.each([
  ["UTF-8", Buffer.from(text)],
  ["UTF-16LE", Buffer.from(text, "utf16le")],
  ["UTF-16BE", Buffer.from(text, "utf16le").swap16()],
])("reads %s with a byte order mark and CRLF", (_, bytes) => {
  expect(splitIssue(decodeIssue(bytes) ?? "")).toEqual({ title: "Größe", body: "    code\nmore" });
});

it("guesses no other encoding", () => {
  expect(decodeIssue(Buffer.from("Größe", "latin1"))).toBeNull();
  expect(decodeIssue(Buffer.from("Size", "utf16le"))).toBeNull();
});

it("keeps a number sign that marks no heading", () => {
  expect(splitIssue("#include fails\nText").title).toBe("#include fails");
});
