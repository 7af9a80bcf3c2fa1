// A new Python package.
import type { Starter } from "../starter.ts";

const moduleOf = (name: string): string => name.replaceAll("-", "_");

export const starters: readonly Starter[] = [
  {
    id: "python",
    language: "Python",
    runner: "pytest",
    layout: (name) =>
      `code in src/${moduleOf(name)}/, public entry __init__.py there, tests in tests/test_*.py`,
    manifest: "pyproject.toml",
    packages: ["pytest", "setuptools"],
    test: {
      command:
        "PYTHONPATH=$PWD/src python3 -m pytest --continue-on-collection-errors " +
        "--junitxml=/tmp/pytest.xml; r=$?; cat /tmp/pytest.xml; exit $r",
      shown: "python3 -m pytest",
    },
    testPaths: /^tests\/(?:.+\/)?(?:test_\w+\.py)?$/u,
    files: (name) => ({
      "pyproject.toml": [
        "[project]",
        `name = "${name}"`,
        'version = "0.1.0"',
        'requires-python = ">=3.10"',
        "dependencies = []",
        "",
        "[project.optional-dependencies]",
        "test = []",
        "",
        "[build-system]",
        'requires = ["setuptools"]',
        'build-backend = "setuptools.build_meta"',
      ],
      [`src/${moduleOf(name)}/__init__.py`]: [`"""The public interface of ${name}."""`],
      "tests/test_package.py": [
        `import ${moduleOf(name)}`,
        "",
        "",
        "def test_package_loads():",
        `    assert ${moduleOf(name)}.__file__.endswith("__init__.py")`,
      ],
    }),
    ignored: ["__pycache__/", "*.egg-info/", ".venv/", "dist/"],
    steps: [
      "- uses: actions/setup-python@v5",
      "  with:",
      '    python-version: "3.x"',
      "- run: pip install '.[test]'",
      "- run: python -m pytest",
    ],
  },
];
