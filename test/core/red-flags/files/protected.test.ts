// Files that steer tools, rights or the build.
import { examples, file } from "../examples.ts";

examples("protected", {
  raised: [
    file(".github/workflows/ci.yml", "on: push"),
    file("package.json", "{}"),
    file("Makefile", "a:"),

    file("src/.GitHub/a.md", "words"),
    file("go.mod", "module a"),
    file("Dockerfile.dev", "FROM a"),
    file(".env.local", "A=1"),
    file("CODEOWNERS", "* @a"),
    file("build.rs", "fn main() {}"),
    file("crates/a/build.rs", "fn main() {}", { files: { "crates/a/Cargo.toml": "" } }),
    file("src/build.rs", "fn main() {}", { files: { "Cargo.toml": 'build = "src/build.rs"' } }),
    file("setup.py", "a = 1", { files: { "__init__.py": "" } }),
    file("plugin/setup.py", "a = 1"),
    file("plugin/setup.py", "a = 1", { files: { "plugin/setup.py": "import setuptools" } }),
    file("a/setup.py", "a = 1", { files: { "a/__init__.py": "", "a/pyproject.toml": "" } }),
  ],
  quiet: [
    file("src/commands/build.rs", "fn run() {}", { files: { "Cargo.toml": "" } }),
    file("app/cli/setup.py", "a = 2", { files: { "app/cli/setup.py": "a = 1" } }),
    file("app/cli/setup.py", "a = 1", { files: { "app/__init__.py": "" } }),
    file("src/github/workflows.js", "f();"),
    file("docs/makefile-tips.md", "words"),
    file("src/package.js", "f();"),
  ],
});
