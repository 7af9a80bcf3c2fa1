// Adds a gem with Bundler.
import { no, ok } from "../../core/kernel.ts";
import type { Packaging } from "../packages.ts";
import { hasFile, readText } from "../manifests.ts";

export const packaging: Packaging = {
  manifests: /^Gemfile$/u,
  names: /^[\w.-]+$/u,
  ecosystem: "rubygems",
  locked: (name) => [String.raw`^    ${name} \((\d[\w.]*)`],
  add(tree, { name, version, dev }) {
    if (!dev && /^gemspec\b/mu.test(readText(tree, "Gemfile") ?? "")) {
      return no("a gem's own dependencies belong in its gemspec, where a person has to add them");
    }
    const options = (version ? ` --version ${version}` : "") + (dev ? " --group test" : "");
    return ok({
      command:
        "export GEM_HOME=$HOME/.gems && " +
        `bundle add ${name} --skip-install${options} && bundle lock`,
      lockfiles: hasFile(tree, "Gemfile.lock") ? ["Gemfile.lock"] : [],
    });
  },
};
