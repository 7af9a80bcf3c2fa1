// How tests in C and C++ are found, run and read.
import type { Testing } from "../testing.ts";
import { readCtest, whyCtest } from "./ctest.ts";

export const testing: Testing = {
  inWorkflows: {
    commands: [/\b(?:ctest|meson test)\b/u],
    setups: [
      { program: "cmake", actions: /setup-cmake$/u, input: "cmake-version", allowsNewer: "always" },
    ],
    toolVariables: /^(?:CC|CXX|(?:C|CXX|CPP|LD)FLAGS|C(?:MAKE|TEST)_\w+)$/u,
  },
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
