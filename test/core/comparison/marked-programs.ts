// Programs in which every line is new: `+` marks one that runs, and `-` one that does not.

export const programs: Readonly<Record<string, { command: string; text: string }>> = {
  "a.ts": {
    command: "node --no-warnings a.ts",
    text: `
  "use strict"
  import { join } from "node:path"
  export interface Size { n: number }
+ class A {}
+ class B extends A {
    n = 1
+   constructor() {
+     super()
    }
  }
  export function f(n: string): string
+ export function f(n: string | null, process = 1, Function = 2) {
-   if (n === null) return "none"
+   else if (n === "")
-     return "empty"
+   outer: for (let i = 0; i < 1e7; i++) for (;;) continue outer
+   switch (n) {
-     case "b":
-       break
+     default:
        // Nothing special.
+       n += process + Function
    }
+   return n.length > 9
-     ? n.trim()
+     : join(n)
  }
  /** Never called. */
- const g = (n: number): "x" | number => n || "x"
+ ;[1].forEach((n) => console.log(n, f("a"), g.name, new B()))`,
  },
  // As in Node before 20.16.
  "old.mjs": {
    command: "node --import 'data:text/javascript,delete process.getBuiltinModule' old.mjs",
    text: `
+ console.log(1);
- if (process.getBuiltinModule) console.log(2);`,
  },
  "a.py": {
    command: "python3 -W error a.py",
    text: `
  """Module."""
  from __future__ import annotations
  import enum, functools
  from unittest import mock
+ class Kind(enum.Enum):
    size: int
+   A = 1
+ @functools.lru_cache()
+ def f(n,
+       m=2):
    """Function."""
-   if n < 0: return 0
+   elif n == 1:
+     for i in 1, 2: m += i
-   elif (k := n):
-     pass
    else:
-     raise ValueError
+   try:
+     return [
-       x + 1
+       for x in []
+     ], f"{(lambda: m)()}"
-   except KeyError:
-     return {k: 1 for k in "a"}
- g = lambda: 1
+ with mock.patch("builtins.open"), mock.patch("os.open"):
+   print(f(1), f.__doc__, __doc__, list(Kind), dir())`,
  },
  "a.go": {
    command: "go run a.go",
    text: `
  package main
  const size = 2
+ func f(n int) int {
  outer:
+   for i := 0; i < size; i++ { continue outer }
+   if n > 0 ||
-     n < -5 {
+     n++
-   } else if n == 0 {
-     return 0
    }
+   switch n {
+   case 2:
+     fallthrough
+   default:
+     return n
    }
  }
- var g = func() int { return 1 }
+ func main() { println(f(1)) }`,
  },
  "a.rs": {
    command: "rustc -D warnings a.rs && ./a",
    text: `
  const fn size() -> i32 { 2 }
  const SIZE: i32 = size();
+ fn f(n: Option<i32>) -> i32 {
    #[cfg(windows)]
    missing();
-   let m = n.unwrap_or_else(|| 0);
+   match m {
-     0 => 1,
+     _ => if m > 0 {
+       SIZE
-     } else if m < -1 { 3 } else { 4 }
    }
  }
+ fn main() { println!("{} {}", f(Some(1)), line!()) }`,
  },
  "A.java": {
    command: "javac -Xlint:all -Werror A.java && java A",
    text: `
  import java.util.List;
  public class A {
    static final int SIZE = 2;
+   A() {
+     super();
    }
+   int f(int n) {
-     if (n < 0) return 0;
      List.of().forEach(x -> System.out.println(x));
-     List.of().stream().map(x -> x + "a");
+     switch (n) {
+       case 1 -> n++;
-       default -> throw new Error();
      }
+     return switch (n) {
+       case SIZE -> 5;
-       default -> 6;
      };
    }
+   public static void main(String[] args) { System.out.println(new A().f(1)); }
  }`,
  },
  "a.c": {
    command: "cc -std=c89 -pedantic -O2 -Wall -Wextra -Wshadow -Wconversion -Werror a.c && ./a.out",
    text: `
  #include <errno.h>
  #include <stdio.h>
  #define TWICE(i) for (i = 0; i < 2; i++)
+ static int f(int n) {
+   int m = n + 1;
    int i;
+   if (n < 0)
-     goto done;
+   else m++;
+   TWICE(i) {
+     m++;
    }
  #ifdef _WIN32
-   m = 0;
  #endif
+   switch (n) {
+     case 1:
+       m++;
        /* fall through */
+     default:
+       m++;
    }
+ done:
+   return m;
  }
+ int main(void) { printf("%d %d %d", f(1), errno, __LINE__); return 3; }`,
  },
  "a.cpp": {
    command: "c++ -std=c++17 -Wall -Wextra -Werror a.cpp && ./a.out",
    text: `
  #include <cstdio>
  constexpr int size() { return 2; }
  template <class T> struct Box {
+   T f(T n) const {
+     int all[size()] = {1, 2};
+     for (auto one : all) n += one;
-     auto g = [](T m) { return m; };
+     switch (n) {
+       case 4:
+         n++;
+         [[fallthrough]];
+       default:
+         return n > 0 ? n : g(n);
      }
    }
  };
+ int main() { std::printf("%d", Box<int>().f(1)); }`,
  },
  "a.rb": {
    command: "ruby -w a.rb",
    text: `
  # frozen_string_literal: true
  require "set"
+ class A
+   def f(n)
-     return 0 if n < 0
-     [].each { |x| p x }
+     if n == 1
+       n += 1
-     elsif n == 2
-       n = 0
      end
+     case n
-     when 0 then 1
+     else <<~TEXT
        a
      TEXT
      end
-   rescue KeyError
-     nil
    end
-   def g = 1
  end
+ p A.new.f(1), "".frozen?`,
  },
  "a.php": {
    command: "php a.php",
    text: `<?php
  declare(strict_types=1);
  namespace App;
  use Exception;
  class A {
    const SIZE = 2;
+   function f(int $n = 1) {
-     if ($n < 0) return 0;
+     else if ($n > 0) $n++;
-     $g = fn($x) => $x;
+     switch ($n) {
-       case 0:
-         break;
      }
+     return match ($n) {
+       2 => "a",
-       default => throw new Exception(),
      };
    }
  }
+ echo (new A())->f();
  ?><?= 5 ?>`,
  },
};
