// Contracts in Python, as tests of Hypothesis.
import { shellWord } from "../manifests.ts";
import type { PropertyRunner } from "../properties.ts";
import { moduleOf, pythonProgram } from "./scripts.ts";
import { registries } from "./install.ts";
import { findPip } from "./installer.ts";

/** Outside the repository's environment, so that its tests and its versions stay as they are. */
const folder = 'os.path.expanduser("~/.quorum-hypothesis")';

/** An older Python gets the last version that supports it. */
const installer = `import glob, os, sys, sysconfig
${findPip}
os.environ.pop("PIP_NO_INDEX", None)
os.execv(pip[0], [*pip, "install", "--only-binary=:all:", "--no-cache-dir", "--retries=1",
                  "--disable-pip-version-check", "--target", ${folder}, "hypothesis<=6.150.0"])
`;

export const properties: PropertyRunner = {
  library: "hypothesis",
  install: {
    manager: "pip",
    source: "its registry",
    command: `python3 -I -c ${shellWord(installer)}`,
    shown: "pip install hypothesis",
    inputs: [],
    registries,
    programs: [],
    env: {},
  },
  programs: ["python"],
  program: pythonProgram("contract"),
  module: moduleOf,
};
