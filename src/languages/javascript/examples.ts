// Examples in JavaScript and TypeScript: code blocks, and `@example` in doc comments.
import { dedented, fencesIn, withRows, type Examples } from "../examples.ts";

const tags = /^(?:[cm]?[jt]s|(?:java|type)script)$/u;

export const examples: Examples = {
  claims: (tag) => tags.test(tag),
  inComments: (source) =>
    [...source.matchAll(/^[ \t]*\/\*\*([^]*?)\*\//gmu)].flatMap(([, comment = ""]) =>
      comment
        .replace(/^[ \t]*\* ?/gmu, "")
        .split(/^\s*(?=@\w)/mu)
        .flatMap((part) => {
          const fenced = fencesIn(part);
          if (fenced.length === 0 && part.startsWith("@example")) {
            return [dedented(part.replace(/^@example *(?:<caption>.*)?/u, ""))];
          }
          return fenced.filter(({ tag }) => tag === "" || tags.test(tag)).map(({ code }) => code);
        }),
    ),
  scripted(example, harness, { path, names }) {
    const { script, stated } = withRows(example, (call) => `await ${harness.scriptOf("", [call])}`);
    // The example's own imports and declarations come later, and win.
    const imports = `import { ${names.join(", ")} } from ${JSON.stringify(`./${path}`)};`;
    return { script: `${imports}\n${script}`, stated };
  },
  unrunnable:
    /(?:Reference|Syntax)Error|SCRIPT_SYNTAX|Cannot find (?:module|package)|ENOENT|fetch failed/u,
};
