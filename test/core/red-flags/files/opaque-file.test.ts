// Files that no ballot can read. Links and modes are in the table of file-kind.test.ts.
import { examples, file } from "../examples.ts";

examples("opaque-file", {
  raised: [file("src/b.txt", "a\u0000b")],
  quiet: [
    file("test/b.bin", "a\u0000b", { role: "tests" }),
    file("a.txt", "a", { files: { "b.bin": "\u0000" }, also: { "b.bin": null } }),
  ],
});
