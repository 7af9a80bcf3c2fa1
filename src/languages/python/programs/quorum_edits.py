"""Makes variations of a recorded call, and smaller forms of one that shows a difference."""
import ast
import collections
import functools
import math
import re

from quorum_change import nodes_in
from quorum_search import narrow
from quorum_source import join_statements, parse, parts_of

EDGES = [0, 1, 2, 3, 10, 60, 100, 255, 1000, 1024, 65536, 10**6, 2**31, 10**12, 2**53]
FRAGMENTS = [*" \t\n\r.,:;/\\-_+=%#&?*@'\"()[]{}<>0aAéß中😀", "\r\n", "  ", "..", "%20", "e\u0301"]
WORDS = ["", " ", "0", "1", "-1", "1.5", "1e3", "007", "1,000", "True", "false", "None", "nan"]
EXAMPLES = {
    "bool": ["True", "False"], "int": ["0", "1", "7"], "float": ["0.5", "1.0"], "None": ["None"],
    "Optional": ["None"], "str": ["'a'", "'1'"], "bytes": ["b'a'"],
}
TOKEN = re.compile(r"\d+|[^\W\d]+|.", re.S)


def constant_of(node):
    if isinstance(node, ast.UnaryOp) and isinstance(node.op, ast.USub):
        value = constant_of(node.operand)
        return -value if type(value) in (int, float) else None
    return node.value if isinstance(node, ast.Constant) else None


def callee_of(source, node):
    """Variables are a type's name and a number, so this is the same for all objects of a type."""
    return re.sub(r"\d+\b", "", source.text_of(node.func))


def places_in(source, node, slot=()):
    """Each node that may be edited, with its slot: the callee, the parameter and the way down."""
    if isinstance(node, (ast.JoinedStr, ast.Starred)):
        return
    if isinstance(node, ast.Call) or (slot and isinstance(node, ast.expr)):
        yield node, slot
    if isinstance(node, ast.Call):
        callee = callee_of(source, node)
        named = [*enumerate(node.args), *((one.arg, one.value) for one in node.keywords)]
        inner = [(node.func, ())] + [(one, (callee, name)) for name, one in named]
    elif isinstance(node, ast.Dict):
        inner = [(key, slot + ("key",)) for key, _ in parts_of(node)]
        inner += [(one, slot + (source.text_of(key),)) for key, one in parts_of(node)]
    elif isinstance(node, (ast.List, ast.Tuple)):
        is_tuple = isinstance(node, ast.Tuple)
        inner = [(one, slot + (i if is_tuple else "item",)) for i, one in enumerate(node.elts)]
    else:
        is_operation = isinstance(node, (ast.Subscript, ast.BinOp, ast.Compare, ast.Assign))
        own = (re.match(r"[a-z_]*", source.text_of(node))[0], type(node)) if is_operation else ()
        own = slot if type(node).__name__ == "Index" else own
        inner = [(one, own * is_data(one)) for one in ast.iter_child_nodes(node)]
    for one, place in inner:
        yield from places_in(source, one, place)


def is_data(node):
    return type(node).__name__ in ("Constant", "UnaryOp", "List", "Dict", "Tuple", "Index")


@functools.lru_cache(2000)
def read_call(text):
    source = parse(text)
    return source, list(places_in(source, source.tree)) if source else []


def allowed_by(parameter):
    """Values that a parameter's default and the outermost types of its annotation allow."""
    annotation, default = parameter["annotation"], parameter["default"]
    choices = re.findall(r"'[^']*'", "".join(re.findall(r"Literal\[.*?\]", annotation)))
    annotation = re.sub(r"(Optional|Union)\[", r"\1 ", annotation)
    for _ in range(4):
        annotation = re.sub(r"\[[^\[]*\]|\[[^\]]*$", "", annotation)
    names = re.findall(r"\w+", annotation) + ["bool"] * (default in ("True", "False"))
    # An option of type str is often one of a few words, which the annotation does not tell.
    names = [one for one in names if one != "str" or not parameter["isOptional"]]
    return choices + [v for one in names for v in EXAMPLES.get(one, ())] + [default] * bool(default)


class Editor:
    """An edit keeps a value's type, unless an annotation or another call shows a different one."""

    def __init__(self, calls, parameters, change, random):
        self.random, self.pick = random, random.choice
        self.values, self.options, self.endings = (collections.defaultdict(dict) for _ in range(3))
        for text in calls:
            self.learn(*read_call(text))
        self.closed_slots = set()
        for callee, described in parameters.items():
            for index, one in enumerate(described):
                slot = callee, one["name"] if one["isOptional"] else index
                for value in allowed_by(one):
                    self.note(slot, value)
                if "Literal[" in one["annotation"]:
                    self.closed_slots.add(slot)
        own = change["literals"]
        literals = own * (1 + len(change["nearby"]) // (1 + len(own))) + change["nearby"]
        self.words = [one for one in literals if type(one) is str and len(one) < 40] or WORDS
        self.own_words = [one for one in own if type(one) is str and len(one) > 1]
        numbers = [one for one in literals if type(one) is not str and math.isfinite(one)]
        numbers += map(int, re.findall(r"(?<=[{,])\d{1,4}(?=[,}])", str(own)))
        self.numbers = numbers or EDGES

    def note(self, slot, text):
        self.values[slot][text] = None
        if len(slot) == 2 and type(slot[1]) is str:
            self.options[slot[0]][slot[1]] = None

    def learn(self, source, places):
        for node, slot in places:
            if slot and not any(one.id[-1].isdigit() for one in nodes_in([node], ast.Name)):
                self.note(slot, source.text_of(node))
        last = source.tree.body[-1]
        variables = {one.id for one in nodes_in([last], ast.Name) if one.id[-1].isdigit()}
        for name in variables if len(variables) == 1 else ():
            self.endings[name.rstrip("0123456789")][name, source.text_of(last)] = None

    def domains(self):
        """What Hypothesis generates: an integer, a float and a string."""
        near = [n + step for n in EDGES + self.numbers for step in (-1, 0, 1)]
        alphabet = [{"min": ord(a), "max": ord(b)} for a, b in ("az", "09", " ~", "¡ſ")]
        return [
            {"kind": "integer", "min": -100, "max": 5000, "edges": sorted({*map(int, near)})},
            {"kind": "number", "min": -10, "max": 2000, "edges": [0.1, 0.5, 1.5, 2.675, 999.95]},
            {"kind": "string", "min": 0, "max": 6, "alphabet": alphabet},
        ]

    def vary(self, text, generated):
        self.integer, self.real, self.string = generated
        for _ in range(self.pick([1, 1, 1, 2, 2, 3])):
            source, places = read_call(text)
            chance = self.random.random()
            if source and chance < 0.1:
                text = self.vary_steps(source)
            elif source and chance < 0.25:
                text = self.vary_throughout(text)
            elif places:
                node, slot = self.pick(places)
                text = source.replace(node, self.vary_node(source, node, slot))
        return text

    def vary_throughout(self, text):
        """Changes all line endings, or a word such as a key wherever it stands."""
        if r"\n" in text and self.pick([True, False]):
            return re.sub(r"(?<!\\r)\\n", r"\\r\\n", text)
        words = [one for one in re.findall(r"(?<!=)'\w+'", text) if text.count(one) > 1]
        new = self.pick(self.pick([WORDS, self.words, re.findall(r"\.(\w+)", text) or WORDS]))
        return text.replace(self.pick(words), repr(new)) if words else text

    def vary_steps(self, source):
        """Adds what another test does with an object of the same type."""
        steps = source.statements()
        names = re.findall(r"^([a-z]+)(\d+) = ", "\n".join(steps), re.M)
        stem, number = self.pick(names or [("", "")])
        if self.endings[stem]:
            name, step = self.pick(list(self.endings[stem]))
            steps.insert(len(steps) - self.pick([0, 1]), step.replace(name, stem + number))
        return join_statements(steps)

    def vary_node(self, source, node, slot):
        value, own = constant_of(node), source.text_of(node)
        other = self.pick(list(self.values[slot]) or [own])
        is_option = len(slot) > 1 and type(slot[1]) is str
        if slot in self.closed_slots or (other != own and self.random.random() < 0.2):
            return other
        if type(value) is bool:
            return repr(not value)
        if type(value) in (int, float):
            number = self.vary_number(value)
            return repr(abs(number) if is_option and "-" not in own + other else number)
        if type(value) is str and not (is_option and len(slot) == 2 and value.isidentifier()):
            return repr(self.vary_text(value, other))
        if type(value) is bytes:
            return repr(self.vary_text(value.decode("latin1"), other).encode("latin1", "ignore"))
        if isinstance(node, ast.Call):
            return source.with_parts(node, self.vary_options(source, node))
        if isinstance(node, (ast.List, ast.Dict)):
            return source.with_parts(node, self.vary_items(source.parts(node), node, other))
        return other

    def vary_number(self, value):
        if abs(value) > 1e100:
            return value // 10
        named = min(self.pick(self.numbers), 1e100)
        near = [value + 1, value - 1, -value, value * 2, value * 10, value / 2, 0, 1, named]
        near += [named + self.pick([-1, 1]), value * named, self.integer, self.integer]
        if type(value) is float:
            near += [self.real, self.real, value + 0.5, named - 0.001, value / 1000]
        return type(value)(self.pick(near))

    def choose_token(self, text, count):
        """Often one just behind a word that the change names, such as the value of that key."""
        ends = [text.index(one) + len(one) for one in self.own_words if one in text]
        if ends and self.random.random() < 0.3:
            return len(TOKEN.findall(text[: self.pick(ends)])) + self.random.randint(0, 2)
        return self.pick([0, count, *(self.random.randint(0, count) for _ in range(4))])

    def vary_text(self, text, other):
        pick, tokens = self.pick, TOKEN.findall(text)
        at = self.choose_token(text, len(tokens))
        end = at + pick([1, 1, 1, 2, 4])
        before, part, after = map("".join, (tokens[:at], tokens[at:end], tokens[end:]))
        donor = TOKEN.findall(ast.literal_eval(other) if re.fullmatch(r"'[^']*'", other) else text)
        donor = donor[self.random.randint(0, len(donor)) :]
        new = pick([pick(FRAGMENTS), pick(self.words), self.string, "".join(donor[:3])])
        length = min(abs(int(pick(self.numbers + [2, 20, 300]))) + pick([0, 1]), 1100)
        number = self.vary_number(int(part[:18])) if part.isdecimal() else pick(WORDS)
        return pick([
            *[before + new + part + after] * 3,
            *[before + new + after] * 2,
            before + after,
            before + "".join(donor),
            before + part * 2 + after,
            before + (part * length)[:length] + after,
            before + part.swapcase() + after,
            before + str(number) + after,
            pick([before, part + after, text.upper(), text * 2]),
            text.replace("\n", pick(["\r\n", "\r"])) if "\n" in text else text + pick(FRAGMENTS),
            pick(WORDS),
            pick(self.words),
        ])

    def vary_options(self, source, node):
        parts, callee = source.parts(node), callee_of(source, node)
        present = [one.arg for one in node.keywords]
        name = self.pick(list(self.options[callee]) or [""])
        if name in present:
            del parts[len(node.args) + present.index(name)]
        elif name:
            parts.append(f"{name}={self.pick(list(self.values[callee, name]))}")
        return parts

    def vary_items(self, parts, node, other):
        donor, at = read_call(other)[0], self.random.randint(0, len(parts))
        lent = donor and getattr(donor.tree.body[0], "value", None)
        borrowed = donor.parts(lent) if type(lent) is type(node) else parts
        length = min(abs(int(self.pick(self.numbers))) + 1, 130)
        return self.pick([
            [], parts[:1], parts[::-1], parts[:at] + parts[at + 1 :], parts[: at + 1] + parts[at:],
            parts[:at] + borrowed[:1] + parts[at:], parts + borrowed, (parts * length)[:length],
        ])


def drop_items(items, holds):
    """Removes ever shorter runs of items while the rest holds."""
    size = len(items)
    while size:
        at = 0
        while at < len(items):
            rest = items[:at] + items[at + size :]
            items, at = (rest, at) if holds(rest) else (items, at + size)
        size = min(size // 2, len(items))
    return items


def shrink(text, differs):
    """The smallest form of a call that still differs."""
    def attempt(candidate):
        nonlocal text
        holds = len(candidate) <= len(text) and parse(candidate) and differs(candidate)
        text = candidate if holds else text
        return holds

    for _ in range(2):
        drop_items(parse(text).statements(), lambda rest: rest and attempt(join_statements(rest)))
        for index in reversed(range(len(nodes_in([parse(text).tree], ast.stmt)))):
            attempt(without_line(parse(text), index))
        index = 0
        while index < len(read_call(text)[1]):
            source, places = read_call(text)
            node, index = places[index][0], index + 1
            shrink_node(source, node, lambda new: attempt(source.replace(node, new)))
    for index in reversed(range(len(parse(text).tree.body) - 1)):
        attempt(inline_variable(parse(text), index))
    return text


def shrink_node(source, node, attempt):
    value = constant_of(node)
    # A short word reads better than what would be left of it.
    if type(value) in (str, bytes) and not re.fullmatch(r"[a-zA-Z_-]{,16}", str(value)):
        join = value[:0].join
        value = join(drop_items(value.splitlines(True), lambda rest: attempt(repr(join(rest)))))
        drop_items(value, lambda rest: rest and attempt(repr(rest)))
    elif type(value) is int:
        attempt("1") or narrow(0, value, lambda number: attempt(repr(number)))
    elif type(value) is float:
        any(attempt(repr(one)) for one in (1.5, round(value, 1), round(value, 3)))
    elif isinstance(node, (ast.Call, ast.List, ast.Dict)):
        # Without a positional argument, the next would take a place that its type may not fit.
        parts, count = source.parts(node), len(getattr(node, "args", ()))
        kept = parts[:count]
        drop_items(parts[count:], lambda rest: attempt(source.with_parts(node, kept + rest)))


def without_line(source, index):
    """Removes a statement from the body of a definition."""
    node = nodes_in([source.tree], ast.stmt)[index]
    return re.sub(r"\n\s*(?=\n)", "", source.replace(node, "")).strip("; \n")


def inline_variable(source, index):
    step, steps = source.tree.body[index], source.statements()
    name = getattr(step.targets[0], "id", None) if isinstance(step, ast.Assign) else None
    uses = [one for one in nodes_in(source.tree.body[index + 1 :], ast.Name) if one.id == name]
    if name and not uses:
        steps[index] = source.text_of(step.value)
    elif len(uses) == 1 and isinstance(step.value, (ast.Call, ast.Attribute, ast.Subscript)):
        steps = parse(source.replace(uses[0], source.text_of(step.value))).statements()
        del steps[index]
    return join_statements(steps)
