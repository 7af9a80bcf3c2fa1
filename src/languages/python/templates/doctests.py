# Shows one row for each example of a doctest. Only the function becomes part of a script, where
# show() is predefined.
from quorum_script import show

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
                         else "{{asStated}}")
        return Shown("{{asStated}}")
    for example in doctest.DocTestParser().get_examples(text):
        if example.options.get(doctest.SKIP): raise SyntaxError("the example is skipped")
        show(example.source.strip(), lambda: run(example))
