// PHP by example: spellings that share a key, and differences that are never merged.
import type { Pair, Spellings } from "./spellings.ts";

const file = (what: string, a: string, b: string): Pair => [what, `<?php ${a}`, `<?php ${b}`];
const body = (what: string, a: string, b: string): Pair =>
  file(what, `function f($p) { ${a} }`, `function f($p) { ${b} }`);
/** The same body with `§` as `$a` and as `$b`. */
const renamed = (what: string, text: string): Pair =>
  body(what, text.split("§").join("$a"), text.split("§").join("$b"));

export const php: Spellings = {
  one: [
    renamed("locals", "§ = 1; return §;"),
    renamed("captured locals", "§ = 1; return function () use (&§) { return fn() => §; };"),
    body("comments", "/** a */ g(); # b\n", "g();"),
    body("quotes", "g('a b');", 'g("a b");'),
    body("arrays and trailing commas", "g(array(1, 2,),);", "g([1, 2]);"),
    body("braces", "if ($p) { g(); } else { return (1); }", "if ($p) g(); else return 1;"),
    body("literals", "g(TRUE, NULL, 1_000);", "g(true, null, 1000);"),
  ],
  two: [
    file("parameters", "function f($a) {}", "function f($b) {}"),
    file("top-level variables", "$f = fn() => $a;", "$f = fn() => $b;"),
    renamed("globals", "global §; return §;"),
    renamed("static properties", "return A::§;"),
    renamed("properties", "return new class { public §; };"),
    renamed("names that compact reads", "§ = 1; return Compact('a');"),
    renamed("variable variables", "§ = 1; return $$p;"),
    renamed("names that an included file reads", "§ = 1; require_once 'a.php';"),
    renamed("names in strings", '§ = 1; return "$a";'),
    renamed("names in braces in strings", `§ = 1; return "\${a}";`),
    renamed("names in heredocs", "§ = 1; return <<<T\n$a\nT;\n"),
    body("superglobals", "return $_GET;", "return $_POST;"),
    body("$this and a local", "return $this;", "return $a;"),
    body("escapes", String.raw`g('\n');`, String.raw`g("\n");`),
    body("interpolation", "g('$p');", 'g("$p");'),
    body("skipped elements", "[, $a] = $p;", "[$a] = $p;"),
    body("a called property and a method", "return ($p->g)();", "return $p->g();"),
    body(
      "a dangling else",
      "if ($p) { if (g()) h(); } else i();",
      "if ($p) if (g()) h(); else i();",
    ),
    file("annotations", "/** @test */ function f() {}", "function f() {}"),
    file("the order of requires", "require 'a'; require 'b';", "require 'b'; require 'a';"),
    file("a use before and after code", "use A\\B; new B;", "new B; use A\\B;"),
    file("white space in templates", "?> a", "?>a"),
    ["white space before the tag", " <?php g();", "<?php g();"],
  ],
};
