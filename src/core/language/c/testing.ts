// How tests in C and C++ are found, run and read.
import type { Testing } from "../testing.ts";
import { readCtest, whyCtest } from "./ctest.ts";

export const testing: Testing = {
  runners: [
    {
      id: "ctest",
      name: "ctest",
      command: "ctest --test-dir build",
      read: readCtest,
      why: whyCtest,
      none: /^No tests were found!!!$/u,
    },
  ],
  fileNames: [
    /_unittest\.(?:c|cc|cpp|cxx)$|^test_.*\.(?:c|cc|cpp|cxx|h|hpp)$/i,
    /(?:Test|Tests|TestCase|[a-z0-9_]IT)\.(?:cc|cpp|cxx)$/,
  ],
};
