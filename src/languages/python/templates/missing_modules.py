"""Prints those of the named top-level modules that cannot be found, without importing any."""

import importlib.util
import sys

for name in sys.argv[1:]:
    if name not in sys.modules and importlib.util.find_spec(name) is None:
        print(name)
