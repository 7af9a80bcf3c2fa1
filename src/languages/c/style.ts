// The formatter of C and C++.
import { fileLike, type StyleRow } from "../style.ts";

export const style: readonly StyleRow[] = [
  {
    name: "clang-format",
    extensions: "c h cc cpp cxx hh hpp hxx",
    call: /^clang-format\b/u,
    options: /--?style[ =]\w\S*/u,
    configuredIn: (tree) => fileLike(tree, /^[._]clang-format$/u),
    commands: (options) => ({
      format: `clang-format${options} -i "$@"`,
      probe: "clang-format --version",
    }),
  },
];
