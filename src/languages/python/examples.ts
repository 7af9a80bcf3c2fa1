// Examples in Python: code blocks, and doctests, which Python's own module compares.
import { asStated, dedented, withRows, type Examples } from "../examples.ts";

const isDoctest = (code: string): boolean => /^\s*>>> /mu.test(code);

export const examples: Examples = {
  claims: (tag, code) => /^(?:py|python3?|pycon)$/u.test(tag) || (tag === "" && isDoctest(code)),
  inComments: (source) =>
    [...source.matchAll(/\b(r?)"""([^]*?)"""|"""([^]*?)"""/gu)].flatMap(([, raw, a, b]) => {
      const text = raw ? (a ?? "") : (a ?? b ?? "").replaceAll("\\\\", "\\");
      const parts = text.match(/^[ \t]*>>> .*(?:\n(?![ \t]*```)[ \t]*\S.*)*/gmu) ?? [];
      return parts.length === 0 ? [] : [parts.map(dedented).join("\n\n")];
    }),
  isDocumented(source, { start, end, signature }) {
    const text = source.slice(start, end);
    return /^[\s:]*(?:#[^\n]*\n\s*)*[ru]?["']/u.test(
      text.slice(text.indexOf(signature) + signature.length),
    );
  },
  scripted(example, { setupExample, scriptOf }) {
    const module = JSON.stringify(setupExample.replace("import ", ""));
    const names = `vars(__import__("sys").modules[${module}]).items()`;
    const own = `globals().update((k, v) for k, v in ${names} if k[:2] != "__" and k != "show")`;
    const setup = `${setupExample}\n${own}`;
    if (isDoctest(example)) {
      return { script: `${setup}\n${doctests(JSON.stringify(`${example}\n`))}`, stated: [] };
    }
    const { script, stated } = withRows(example, (call) => scriptOf("", [call]));
    return { script: `${setup}\n${script}`, stated };
  },
  unrunnable: /(?:Name|Syntax|Indentation|NotFound|URL|Connect\w*|MaxRetry|EOF)Error|gaierror/u,
  wrong: /ImportError: cannot import name.*/u,
};

/** A row for each example. @param text a string literal. */
const doctests = (text: string): string => `
def _run_doctests(text, scope):
    import doctest
    class Shown(str):
        __repr__ = str.__str__
    flags = doctest.ELLIPSIS | doctest.NORMALIZE_WHITESPACE | doctest.IGNORE_EXCEPTION_DETAIL
    def run(example):
        test = doctest.DocTest([example], {}, "example", None, 0, None)
        test.globs = scope
        try: doctest.DebugRunner(verbose=False, optionflags=flags).run(test, clear_globs=False)
        except doctest.UnexpectedException as error: raise error.exc_info[1]
        except doctest.DocTestFailure as error:
            return Shown("%s, not %s" % (error.got.strip(), example.want.strip()) if example.want
                         else "${asStated}")
        return Shown("${asStated}")
    for example in doctest.DocTestParser().get_examples(text):
        if example.options.get(doctest.SKIP): raise SyntaxError("the example is skipped")
        show(example.source.strip(), lambda: run(example))
_run_doctests(${text}, dict(globals()))`;
