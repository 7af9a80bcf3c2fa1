"""Edits source code by the positions of its nodes, because Python 3.8 cannot print a tree."""
import ast
import itertools
import re


def join_statements(texts):
    has_blocks = any(re.search(r"\n|^(def|class) ", text) for text in texts)
    return ("\n" if has_blocks else "; ").join(texts)


def parts_of(node):
    """The arguments of a call or the items of a collection, each as its first and last node."""
    if isinstance(node, ast.Call):
        return [(one, one) for one in node.args + node.keywords]
    if isinstance(node, ast.Dict):
        return list(zip(node.keys, node.values)) if all(node.keys) else []
    return [(one, one) for one in getattr(node, "elts", ())]


class Source:
    def __init__(self, text):
        self.tree, self.data = ast.parse(text), text.encode()
        self.starts = [0, 0, *itertools.accumulate(map(len, self.data.splitlines(True)))]

    def span(self, node):
        if isinstance(node, ast.keyword):
            start, end = self.span(node.value)
            return self.data.rfind((node.arg or "**").encode(), 0, start), end
        first = (getattr(node, "decorator_list", None) or [node])[0]
        start = self.starts[first.lineno] + node.col_offset
        return start, self.starts[node.end_lineno] + node.end_col_offset

    def text_of(self, node, replacements=()):
        at, stop = (0, len(self.data)) if node is self.tree else self.span(node)
        pieces = []
        for (start, end), text in sorted((self.span(one), text) for one, text in replacements):
            pieces += [self.data[at:start], text.encode()]
            at = end
        return b"".join([*pieces, self.data[at:stop]]).decode(errors="replace")

    def replace(self, node, text):
        return self.text_of(self.tree, [(node, text)])

    def statements(self):
        return [self.text_of(one) for one in self.tree.body]

    def parts(self, node):
        return [self.data[self.span(a)[0] : self.span(b)[1]].decode() for a, b in parts_of(node)]

    def with_parts(self, node, parts):
        """The text of a call or a collection with other parts."""
        text = ", ".join(parts)
        if isinstance(node, ast.Call):
            return f"{self.text_of(node.func)}({text})"
        if isinstance(node, ast.Tuple):
            return f"({text}{',' * (len(parts) == 1)})"
        return f"[{text}]" if isinstance(node, ast.List) else "{%s}" % text


def parse(text):
    try:
        return Source(text)
    except (SyntaxError, ValueError, RecursionError, MemoryError):
        return None
