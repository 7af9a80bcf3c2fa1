"""Generates and shrinks inputs with Hypothesis, for contracts."""

import importlib.util
import math
import os
import sys

if importlib.util.find_spec("hypothesis") is None:
    sys.path.append(os.path.expanduser("~/.quorum-hypothesis"))

import hypothesis
import hypothesis.strategies as st


def generator(domain):
    kind, low, high = domain["kind"], domain.get("min"), domain.get("max")
    edges = st.sampled_from(domain.get("edges", [None]))
    if kind == "integer":
        return st.one_of(st.integers(low, high), edges)
    if kind == "number":
        floats = st.floats(float(low), float(high)) | edges.map(float)
        whole = math.ceil(low), math.floor(high)
        if whole[0] > whole[1] or max(map(abs, whole)) > 2**53:
            return floats
        return st.integers(*whole).map(float) | floats
    if kind == "boolean":
        return st.booleans()
    if kind == "choice":
        return st.sampled_from(domain["of"])
    if kind == "list":
        return st.lists(generator(domain["of"]), min_size=low, max_size=high)
    if kind == "optional":
        return st.none() | generator(domain["of"])
    if kind == "record":
        fields = [(one["name"], one["domain"]) for one in domain["fields"]]
        return st.fixed_dictionaries(
            {name: generator(of) for name, of in fields if of["kind"] != "optional"},
            optional={name: generator(of["of"]) for name, of in fields if of["kind"] == "optional"},
        )
    # Each part of the alphabet is as likely as another, so the "/" of "a-z/" is frequent.
    codes = st.one_of([st.integers(one["min"], one["max"]) for one in domain["alphabet"]])
    characters = codes.filter(lambda code: not 0xD800 <= code <= 0xDFFF).map(chr)
    return st.lists(characters, min_size=low, max_size=high).map("".join)


def search(domains, test, seed, count, shrinks):
    """Calls `test` with up to `count` tuples of values, and raises what it raises."""
    settings = hypothesis.settings(
        max_examples=count,
        database=None,
        deadline=None,
        derandomize=False,
        report_multiple_bugs=False,
        suppress_health_check=list(hypothesis.HealthCheck),
        phases=[hypothesis.Phase.generate] + [hypothesis.Phase.shrink] * shrinks,
    )
    inputs = st.tuples(*map(generator, domains))
    try:
        hypothesis.seed(seed)(settings(hypothesis.given(inputs)(test)))()
    except hypothesis.errors.Unsatisfiable:
        pass


def narrow(good, bad, fails):
    """The integer nearest to `good` that fails. Hypothesis shrinks an edge only to other edges."""
    while abs(bad - good) > 1:
        middle = (bad + good) // 2
        good, bad = (good, middle) if fails(middle) else (middle, bad)
    return bad
