// What `import "quorum"` provides; docs/cli.md describes it.
import { load } from "./load.js";

export const { openApp } = await load("app");
