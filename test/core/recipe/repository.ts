// Small repositories with workflows, which are given as data because JSON is YAML too.
import { treeOf } from "../patch/trees.ts";

export const python = { "requirements.txt": "pytest\n", "test_a.py": "" };

/** A job on Linux. A step that is a string is run. */
export const job = (steps: readonly (string | object)[], more: object = {}) => ({
  "runs-on": "ubuntu-latest",
  steps: steps.map((step) => (typeof step === "string" ? { run: step } : step)),
  ...more,
});

export const workflow = (jobs: object, more: object = {}): string =>
  JSON.stringify({ on: ["push"], jobs, ...more });

export const repository = (test: object, files: Record<string, string> = python) =>
  treeOf({ ...files, ".github/workflows/ci.yml": workflow({ test }) });
