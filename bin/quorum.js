#!/usr/bin/env node
// The command line's entry: checks the version of Node with old syntax, then loads the rest.
import "./node-version.js";

// The sources are compiled once for all calls; the folder is its installer's alone.
const { enableCompileCache } = await import("node:module");
const { fileURLToPath } = await import("node:url");
enableCompileCache(fileURLToPath(new URL("../node_modules/.cache/compiled", import.meta.url)));

// Node 22 warns about node:sqlite, which users can do nothing about. Other warnings are shown.
const emitWarning = process.emitWarning.bind(process);
process.emitWarning = (warning, ...rest) => {
  if (!String(warning).startsWith("SQLite is an experimental")) emitWarning(warning, ...rest);
};

const { load } = await import("./load.js");
const { main } = await load("cli");
await main(process.argv.slice(2));
