// Finds and resolves the imports of Ruby.
import { textOf } from "../declared.ts";
import {
  anyPath,
  folderOf,
  has,
  imported,
  isRelative,
  joined,
  onlyString,
  plain,
  textsOf,
  type Found,
  type ImportPlace,
  type Modules,
  type Named,
} from "../modules.ts";
import { childAt } from "../syntax.ts";
import { wordSet } from "../red-flags.ts";

export const modules: Modules = {
  namedBy(node, text) {
    if (node.type !== "call" || childAt(node, "receiver") !== undefined) return [];
    const callee = textOf(childAt(node, "method"), text);
    if (!/^(?:require|require_relative|import)$/.test(callee)) return [];
    const name = onlyString(node, text);
    return imported(name, callee === "require_relative" || isRelative(name));
  },
  optionalIn: (node) => (node.type === "begin" ? "all" : null),
  packageOf: ({ name, relative }) => (relative ? null : (name.split("/")[0] ?? name)),
  resolve,
};

function resolve({ name, relative }: Named, place: ImportPlace): Found {
  const file = name.endsWith(".rb") ? name : `${name}.rb`;
  if (relative) {
    const target = joined(folderOf(place.path), file);
    return target !== null && has(place, target);
  }
  const top = (name.split("/")[0] ?? name).replace(/\.(?:rb|so)$/, "");
  if (standardLibrary.has(top)) return true;
  if (anyPath(place, (path) => path === file || path.endsWith(`/${file}`))) return true;
  const manifests = textsOf(place, /^Gemfile(?:\.lock)?$|\.gemspec$|^gems\.rb$/).map(plain);
  if (manifests.length === 0) return null;
  const rails = /^(?:active|action)_?[a-z]+$/.test(top) ? "rails" : plain(top);
  return manifests.some((text) => text.includes(plain(top)) || text.includes(rails));
}

/** What stands before the first slash; bundled gems are among them. */
const standardLibrary = wordSet([
  "English abbrev base64 benchmark bigdecimal bundler cgi continuation coverage csv date",
  "debug delegate did_you_mean digest drb erb error_highlight etc expect fcntl fiber fiddle",
  "fileutils find forwardable getoptlong io ipaddr irb json kconv logger matrix mkmf minitest",
  "monitor mutex_m net nkf objspace observer open-uri open3 openssl optionparser optparse",
  "ostruct pathname pp prettyprint prime prism pstore psych pty racc rake random rbconfig rdoc",
  "readline reline resolv resolv-replace rexml rinda ripper rss rubygems securerandom set",
  "shellwords singleton socket strscan stringio syntax_suggest syslog tempfile test-unit",
  "thread time timeout tmpdir tracer tsort un unicode_normalize uri weakref win32ole yaml zlib",
]);
