// A file that a person names may have no end.
import { expect, it } from "vitest";
import { readLimited } from "../../src/adapters/read-limited.ts";
import { issueOf } from "../../src/cli/issue-file.ts";

it("stops reading at the limit", () => {
  expect(readLimited("/dev/null", 0)).toHaveLength(0);
  expect(() => readLimited("/dev/zero")).toThrow("/dev/zero is larger than 4 MiB");
  expect(() => issueOf({ issue: "/dev/zero" })).toThrow("larger than 64 KiB");
});
