// RuboCop, which both formats and lints.
import { fileLike, fileWith, type StyleRow } from "../style.ts";

export const style: readonly StyleRow[] = [
  {
    name: "rubocop",
    extensions: "rb rake",
    options: /(?:-c|--config)[ =]\S+/u,
    configuredIn: (tree) => fileLike(tree, /^\.rubocop\.yml$/u),
    commands(options, tree) {
      const files = ["Gemfile", "Gemfile.lock", fileLike(tree, /\.gemspec$/u) ?? []].flat();
      const program = fileWith(tree, files, /rubocop/u) ? "bundle exec rubocop" : "rubocop";
      const call = `${program}${options} --force-exclusion --format emacs`;
      return { format: `${call} -a "$@"`, lint: `${call} "$@"`, probe: `${program} -V` };
    },
  },
];
