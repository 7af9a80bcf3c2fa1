// Turns TypeScript into JavaScript with amaro. Node has the same library built in, but from version
// 26 on it refuses enums, namespaces and parameter properties.
type Amaro = typeof import("amaro");
type Options = Parameters<Amaro["transformSync"]>[1];

/** The sandbox mounts it. The demo, which runs without a sandbox, names its place. */
const library = process.env["QUORUM_AMARO"] ?? "/opt/libraries/node_modules/amaro";

function transpile(text: string, options: Options): string {
  // Loading takes a tenth of a second, which plain JavaScript should not cost.
  const { transformSync }: Amaro = require(library);
  try {
    return transformSync(text, options).code;
  } catch (thrown) {
    // Amaro throws a plain object.
    const { message, snippet, filename, startLine } = Object(thrown);
    if (snippet === undefined) throw thrown;
    const error = new SyntaxError(message);
    error.stack = `${options?.filename ? filename : ""}:${startLine}\n${snippet}\n${error.stack}`;
    throw error;
  }
}

/** Keeps every position, unless the text has syntax for which code must be generated. */
function transpileScript(text: string): string {
  try {
    return transpile(text, { mode: "strip-only" });
  } catch {
    return transpile(text, { mode: "transform" });
  }
}

/** Drops the imports that are unused or only name types, as compilers do. */
const transpileFile = (text: string, filename: string): string =>
  transpile(text, {
    mode: "transform",
    filename,
    transform: { verbatimModuleSyntax: false, nativeClassProperties: true, noEmptyExport: true },
  });

const api = { transpileFile, transpileScript };
export type Transpile = typeof api;
module.exports = api;
