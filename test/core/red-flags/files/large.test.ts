// Changes larger than a unit is planned to be.
import { body, examples } from "../examples.ts";

examples("large", {
  raised: [
    body("return a + 1;", { patchLinesMax: 1 }),
    // All files count together.
    body("return a + 1;", {
      also: { "src/b.js": "g();\nh();\n" },
      patchLinesMax: 3,
    }),
  ],
  quiet: [body("return a + 1;"), body("return a + 1;", { patchLinesMax: 2 })],
});
