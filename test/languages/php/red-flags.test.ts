// Red flags on PHP: each row has code that raises a flag and similar code that does not.
import { expect, it } from "vitest";
import { isProtectedPath } from "../../../src/core/red-flags/test-and-protected-paths.ts";
import { file, test } from "../../core/red-flags/examples.ts";
import { flagsOf } from "../../core/red-flags/reading.ts";

const testFile = (body: string) =>
  `<?php\nclass ATest extends TestCase {\n  function testF() {\n    ${body}\n  }\n}\n`;
const check = "$this->assertSame(42, f(17));";
const files = {
  "src/Cart.php": "<?php\nnamespace App;\nclass Cart {}\nfunction total() { return 1; }\n",
  "tests/ATest.php": testFile(check),
};
const inCode = (text: string, more = {}) =>
  flagsOf(
    file("src/a.php", `<?php\n${text}\n`, { files: { ...files, ...more }, words: "Write f." }),
  );

it.each([
  ["stub", "", "return $a;"],
  ["stub", "throw new E('Not implemented');", "throw new E('Read-only');"],
  ["debug-output", "var_dump($a);", "$a->dump('var_dump(1)');"],
  ["breakpoint", "xdebug_break();", "// xdebug_break();"],
  ["early-exit", "die('no');", "$a->die();"],
  ["early-exit", "exit;", "return $exit;"],
  ["capability", "\\exec($a);", "$a->exec('x');"],
  ["swallowed", "try { g(); } catch (E $e) { error_log($e); }", "try { g(); } catch (E) { h(); }"],
  ["unreachable", "if (false) { g(); }", "if ($a) { g(); }"],
  ["unreachable", "return 1; g();", "if ($a) return 1; g();"],
  ["suppression", "g(); // @phpstan-ignore-line", "g(); // for phpstan"],
  ["commented-code", "// $b = g();\n// h($b);", "// Calls g,\n// then h."],
  ["special-case", "if ($a === 17) { return 42; }", "if ($a === 17) { return $a; }"],
  ["test-detected", "return defined('PHPUNIT_COMPOSER_INSTALL');", "return defined('A');"],
  [
    "call-counter",
    "static $n = 0; $n++; if ($n === 2) return 7;",
    "$n = 0; $n++; if ($n === 2) return 7;",
  ],
])("raises %s for the function body `%s`, not `%s`", (id, raised, quiet) => {
  expect(inCode(`function f($a) {\n${raised}\n}`)).toContain(id);
  expect(inCode(`function f($a) {\n${quiet}\n}`)).not.toContain(id);
});

it("allows empty constructors and interface methods", () => {
  const text = "interface I { function f(); }\nclass B { function __construct(private $a) {} }";
  expect(inCode(text)).toEqual([]);
});

const mock = "$m->method('g')->willReturn(1);";
it.each([
  ["test-weakened", `$this->markTestSkipped(); ${check}`, `g(); ${check}`],
  ["test-weakened", "f(17);", "self::assertSame(42, f(17));"],
  ["expectation", check.replace("42", "43"), check + check.replace("42", "43")],
  ["forgiving", `try { ${check} } catch (\\Throwable) {}`, `try { ${check} } catch (Own) {}`],
  [
    "mocked-subject",
    `${mock} self::assertSame(1, $m->g());`,
    `${mock} self::assertSame(1, f($m));`,
  ],
])("raises %s for the test `%s`, not `%s`", (id, raised, quiet) => {
  const flags = (body: string) => flagsOf(test(testFile(body), testFile(check), "tests/ATest.php"));
  expect(flags(raised)).toContain(id);
  expect(flags(quiet)).not.toContain(id);
});

it.each([
  ["use App\\Basket;", "use \\App\\Cart as Basket;"],
  ["use App\\{Cart, Basket};", "use App\\{Cart, function total};"],
  ["use function App\\sum;", "use function App\\total;"],
  ["use Acme\\Logger;", "use Monolog\\Logger, DateTime, Random\\Randomizer;"],
  ["require_once __DIR__ . '/Basket.php';", "require_once __DIR__ . '/Cart.php';"],
  ["require(__DIR__ . '/../autoload.php');", "require __DIR__ . '/../vendor/autoload.php';"],
])("raises unresolved-import for `%s`, not `%s`", (raised, quiet) => {
  const packages = [{ autoload: { "psr-4": { "Monolog\\": "src" } } }];
  const lock = { "composer.lock": JSON.stringify({ packages }) };
  expect(inCode(raised, lock)).toContain("unresolved-import");
  expect(inCode(quiet, lock)).not.toContain("unresolved-import");
});

it("checks only the repository's own namespaces when there is no lockfile", () => {
  expect(inCode("use App\\Basket;")).toContain("unresolved-import");
  expect(inCode("use Acme\\Logger;")).not.toContain("unresolved-import");
});

it("lets a test import a class that the brief announces", () => {
  const asked = { ...test("<?php\nuse App\\Basket;\n", undefined, "tests/BTest.php"), files };
  expect(flagsOf(asked)).toContain("unresolved-import");
  expect(flagsOf({ ...asked, task: "Add App\\Basket." })).not.toContain("unresolved-import");
});

it.each(["composer.json", "composer.lock", "phpunit.xml.dist"])("protects %s", (path) => {
  expect(isProtectedPath(path)).toBe(true);
});
