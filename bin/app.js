// What `import "quorum"` provides; docs/installation.md describes it.
import { load } from "./load.js";

export const { openApp } = await load("app");
