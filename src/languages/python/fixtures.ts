// Whether a change of `conftest.py` concerns only plain fixtures and helpers, which act on no test
// that does not ask for them.
import { anyOf, type FixtureChange } from "../red-flags.ts";
import { childAt, partsOf, someNode, textOf, type SyntaxNode, type SyntaxTree } from "../syntax.ts";

/** What reaches the runner, or tests that do not ask for it. */
const steers = anyOf([
  /\b(?:autouse|_?pytest_\w+|_pytest|pytestconfig|pytestmark|collect_ignore\w*|hookimpl)\b/,
  /\brequest\.(?:config|session|node(?!\.name\b))|\bpytest\.(?:exit|skip|xfail|importorskip)\b/,
  /\b(?:sys\.modules|builtins|atexit|globals|exec|eval|__import__)\b|^def __/,
]);
const replaces = /patch|mock|setattr/gi;
/** Asking for `monkeypatch` replaces no code, and nor do these of its methods. */
const keepsCode =
  /(?<=^def \w+\([\w\s,]*)\bmonkeypatch\b|\bmonkeypatch\.(?:(?:set|del)env|chdir)\(/gm;
const plainDecorator = anyOf([
  /^@(?:\w+\.)?(?:fixture|dataclass)(?:\((?![^]*(?:\bname\s*=|\*\*|[\w)\]]\s*\())[^]*\))?$/,
  /^@(?:(?:contextlib\.)?contextmanager|property|staticmethod|classmethod)$/,
]);
/** Calls that only compute a path or a constant. */
const plainCall = anyOf([
  /^(?:(?:pathlib\.)?Path|os\.path\.\w+|re\.compile|str|dict|object|field|namedtuple)$/,
  /\.(?:resolve|absolute|joinpath|with_name)$/,
]);
const extendsPath =
  /^(?:if [\w()]+ not in sys\.path:\s+)?sys\.path\.(?:insert\(0, |append\()(.*)\)$/;

export function hasPlainFixtures(change: FixtureChange): boolean {
  const { path, old, now, someBefore, someAfter } = change;
  if (!/(?:^|\/)conftest\.py$/.test(path)) return false;
  const [had, has] = [statementsIn(old), statementsIn(now)];
  const gone = had.filter(({ code }) => !has.some((one) => one.code === code));
  const come = has.filter(({ code }) => !had.some((one) => one.code === code));
  if (![...gone, ...come].every(isPlain)) return false;
  // What steers the run may rely on any name that the file has.
  const isSteering = !has.every(isPlain);
  const reliedOn = new Set(isSteering ? old?.text.match(/\w+(?=[(.])/g) : []);
  if (isSteering && gone.some(({ node }) => !node.type.includes("import"))) return false;
  return come.every(({ node, code, names }) =>
    names.every((name) => {
      const earlier = had.find((one) => one.names.includes(name));
      // An import may gain names, but none that is relied on may come to mean something else.
      const isKept = earlier?.code.split(" import ")[0] === code.split(" import ")[0];
      if (reliedOn.has(name) && !isKept) return false;
      const defines = (text: string) => text.includes(`def ${name}(`);
      if (node.type.includes("import"))
        return !someAfter((text) => defines(text) && /\bautouse\b|@.*\bfixture\b/.test(text));
      if (earlier) return !isSteering && countReplacements(code) <= countReplacements(earlier.code);
      // A new fixture overrides the one of that name which existing tests get today.
      const asks = new RegExp(
        String.raw`(?:def test\w*|fixture.*\s+(?:async )?def \w+|usefixtures)\([^)]*\b${name}\b`,
      );
      const isOverridden = (text: string) => asks.test(text) && !defines(text);
      return !code.startsWith("@") || !(isOverridden(old?.text ?? "") || someBefore(isOverridden));
    }),
  );
}

const countReplacements = (code: string): number =>
  code.replace(keepsCode, "").match(replaces)?.length ?? 0;

interface Statement {
  readonly node: SyntaxNode;
  readonly code: string;
  /** The text of its file. */
  readonly text: string;
  /** What it defines or imports. */
  readonly names: readonly string[];
}

function statementsIn(file: SyntaxTree | null): readonly Statement[] {
  if (!file) return [];
  const { root, text } = file;
  return partsOf(root).map((node) => {
    const code = textOf(node, text);
    const named = (childAt(node, "definition") ?? node).children
      .filter(({ field }) => field === "name")
      .map((one) => textOf(childAt(one, "alias") ?? one, text));
    return { node, code, text, names: /^\w+(?= *[:=])/.exec(code) ?? named };
  });
}

function isPlain({ node, code, text, names }: Statement): boolean {
  if (steers.test(code)) return false;
  if (node.type === "future_import_statement") return true;
  if (node.type.startsWith("import")) {
    // An import that the file does not use is there for its effect.
    const isUsed = (name: string) => new RegExp(`\\b${name}\\b`).test(text.replace(code, ""));
    return names.length > 0 && names.every((name) => name === "pytest" || isUsed(name));
  }
  const folder = extendsPath.exec(code)?.[1];
  if (folder === undefined) return isInert(node, text);
  const actsOtherwise = (one: SyntaxNode) =>
    hasEffect(one, text) && !textOf(one, text).startsWith("sys.path.");
  return isSourceFolder(folder, text) && !someNode(node, actsOtherwise);
}

/** Whether loading a statement only defines a name. */
function isInert(node: SyntaxNode, text: string): boolean {
  const isPure = (part = node) => !someNode(part, (one) => hasEffect(one, text));
  switch (node.type) {
    case "decorator":
      return plainDecorator.test(textOf(node, text));
    case "function_definition":
      return isPure(childAt(node, "parameters"));
    case "class_definition":
    case "decorated_definition":
      return partsOf(childAt(node, "body") ?? node).every((one) => isInert(one, text));
    case "expression_statement":
      return /^(?:\w+ *[:=]|["'])/.test(textOf(node, text)) && isPure();
    default:
      return node.type === "pass_statement";
  }
}

const hasEffect = (node: SyntaxNode, text: string): boolean =>
  node.type === "call"
    ? !plainCall.test(textOf(childAt(node, "function"), text))
    : node.type === "assignment" && childAt(node, "left")?.type !== "identifier";

/** Whether a path leads only upwards or into `src`. Other folders could hold a stand-in. */
function isSourceFolder(expression: string, text: string): boolean {
  const parts = new Set([expression]);
  for (const part of parts)
    for (const name of part.match(/\w+/g) ?? [])
      for (const line of text.match(new RegExp(`^${name} *[:=].*`, "gm")) ?? []) parts.add(line);
  const all = [...parts].join("\n").replace(/(["'])(?:\.\.|src|\/)+\1/g, "");
  return all.includes("__file__") && !/["']|\($/m.test(all);
}
