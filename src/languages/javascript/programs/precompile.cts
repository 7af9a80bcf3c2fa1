// Fills the loader's cache for the folder that it is given.
import type { Loader } from "./loader.cts";

const { precompile }: Loader = require("./loader.cjs");

precompile(process.argv[2] ?? "");
