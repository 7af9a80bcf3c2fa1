// Changes beyond the folder of a run's project.
import { examples, file } from "../examples.ts";

examples("outside-project", {
  raised: [
    file("web/a.js", "f();\n", { folder: "api" }),
    file("api-client/a.js", "f();\n", { folder: "api" }),
  ],
  quiet: [file("api/a.js", "f();\n", { folder: "api" }), file("web/a.js", "f();\n")],
});
