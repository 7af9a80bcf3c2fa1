// Signatures that break callers, and signatures that only change.
import { examples, file } from "../examples.ts";

const within = (path: string, frame: string) => (old: string, now: string) =>
  file(path, frame.replace("§", now), { files: { [path]: frame.replace("§", old) } });
const js = within("a.js", "export § { return a; }\n");
const ts = within("a.ts", "export function f§ { return a; }\n");
const member = within("a.ts", "export class C {\n  § { return a; }\n}\n");
const py = within("a.py", "def §:\n    return a\n");
const go = within("a.go", "package a\n\nfunc § {\n\treturn a\n}\n");
const java = within("A.java", "public class A {\n  public § { return a; }\n}\n");
const c = within("a.c", "int § { return a; }\n");
const rust = within("src/a.rs", "pub fn § { g() }\n");
const php = within("a.php", "<?php\nfunction § { return 1; }\n");

examples("api-broken", {
  raised: [
    js("function f(a)", "async function f(a)"),
    js("function f(a, b)", "function f(a)"),
    ts("(a: string)", "(a: string, b: number)"),
    ts("(a?: string)", "(a: string)"),
    ts("(a: string | number)", "(a: string)"),
    ts("(a: A): string", "(a: A): string | null"),
    member("m(a: string)", "m(a: number)"),
    member("m(a: string)", "private m(a: string)"),
    py("f(a, b=1)", "f(a, c=2, b=1)"),
    py("f(a, b=1)", "f(a, *, b=1)"),
    py("f(a)", "f(a, *, b)"),
    go("F(a int) int", "F(a int) (int, error)"),
    go("F(a int) int", "F(a, b int) int"),
    java("int f(int a)", "long f(int a)"),
    c("f(int a)", "f(int a, int b)"),
    c("f(int a[N])", "f(int a[M])"),
    rust("f(io: io::Error)", "f(fmt: fmt::Error)"),
    go("F(A A) int", "F(B B) int"),
    py("f(a)", "f(b)"),
    php("f($a)", "f($b)"),
    go("F() (a, b int)", "F() int"),
    go("F(a ...int)", "F(int)"),
    go("F() (c chan int)", "F() <-chan int"),
    go("F(a func(int) (int, bool))", "F(a func(int) int, b bool)"),
    go("F(a any)", "F(a interface{ M() })"),
    go("(s S) F()", "(*S) F()"),
    rust("f(a: &u8)", "f(a: &mut u8)"),
    java("int f(int a)", "final int f(int a)"),
    py("f(a, /, b)", "f(a, /, c)"),
    py("f(a)", "f(b, /)"),
  ],
  quiet: [
    js("function f(a)", "const f = (a) =>"),
    js("function f(a)", "function f(b = 1, ...more)"),
    ts("(a: string)", "(a: string, b?: Map<string, number>)"),
    ts("(a: string)", "(a: string | URL, b: () => void = g)"),
    ts("(a: string): string | null", "(a: unknown): string"),
    member("private m(a: string)", "private m(a: number, b: B)"),
    py("f(a)", "f(a: int, b: str = ',') -> int"),
    py("f(a, *, b=1)", "f(a, *, c=2, b=1)"),
    py("f(a, **more)", "f(a, b=1, **more)"),
    py("f(\n    a,\n)", "f(a)"),
    py("_f(a)", "_f(a, b)"),
    go("F(a, b int) (n int)", "F(\n\tx, y int,\n) (m int)"),
    go("(s *S) F(a ...int) int", "(t *S) F(b ...int) int"),
    java("int f(int a, String... b)", "int f(int x, String... y)"),
    c("f(char *a, int b[], int (*c)(int d))", "f(char *w, int x[], int (*y)(int z))"),
    within("a.cc", "int § { return 1; }\n")("f(const A &a, int b = 1)", "f(const A &x, int y = 1)"),
    go("F() (n int, err error)", "F() (int, error)"),
    go("F(a chan<- int) (c <-chan int, err error)", "F(chan<- int) (<-chan int, error)"),
    go("F() (err error)", "F() error"),
    go("F(a, b int)", "F(_ int, _ int)"),
    go("(s *S) F(g func(a int), b ...int)", "(*S) F(func(int), ...int)"),
    go("F(a []interface{}) interface{}", "F(a []any) (b any)"),
    rust("f(a: u8, b: u8)", "f(mut a: u8, _: u8)"),
    java("int f(int a)", "synchronized int f(final int a)"),
    java("int f(int a)", '@Deprecated @SuppressWarnings("x") int f(@Nullable int a)'),
    py("f(a, /, b)", "f(c, /, b)"),
    rust("f(a: u8, mut b: u8)", "f(_a: u8, mut c: u8)"),
    go("F(a int) int", "F(a int, more ...Option) int"),
    java("int f(int a)", "int f() { return 1; }\n  public int f(int a)"),
    within("a.c", "#define §\nint g(int a);\n")("F(a,b) (a)", "F(a, b) (a + 1)"),
    within("a.rs", "#[macro_export]\nmacro_rules! f { ($a: expr) => { § }; }\n")("$a", "g($a)"),
  ],
});
