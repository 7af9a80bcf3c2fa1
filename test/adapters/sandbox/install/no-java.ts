// Spares a recipe's install the start of Java, whose `keytool` it calls wherever it finds one.
import { file } from "../job.ts";

/** `files` belong in the project's tree, and `path` in its recipe's install. */
export const noJava = { files: { "bin/keytool": file("#!/bin/sh\n", "100755") }, path: ["bin"] };
