// Compiles each Java, C or C++ call of a shell script to a program of its own, and prints one line
// for each: the command that writes its value, or why it does not compile, to the row's file.
const { spawnSync }: typeof import("node:child_process") = require("node:child_process");
const fs: typeof import("node:fs") = require("node:fs");

const [scratch, extension, flags = "", header = "", ...calls] = process.argv.slice(2);
const folder = fs.mkdtempSync(`${scratch}/calls-`);
const valueFile = `${scratch}/value`;

const quote = (text: string): string => `'${text.replaceAll("'", String.raw`'\''`)}'`;
const refuse = (error: string): string =>
  `printf %s ${quote(`does not compile: ${error.replaceAll(`${folder}/`, "")}`)} >${valueFile}`;

/** The compiler's output if it fails, and otherwise null. */
function compile(command: string): string | null {
  const { status, stdout } = spawnSync("bash", ["-c", `${command} 2>&1`], { encoding: "utf8" });
  return status === 0 ? null : stdout;
}

function firstError(output: string): string {
  const error = /(?:error: |(?=undefined reference|multiple definition))(.*)/u.exec(output)?.[1];
  const symbol = error === "cannot find symbol" && /symbol: +(.*)/u.exec(output)?.[1];
  return symbol ? `${error}: ${symbol}` : (error ?? output.trim().replace(/\s+/gu, " "));
}

/** The statements of a call, with the last one passed to `show` unless it has no value. */
function writeBody(call: string, show: string, hasValue: boolean): string {
  const text = call.trim().replace(/;$/u, "");
  let [depth, start] = [0, 0];
  for (const token of text.matchAll(/"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|[()[\]{};]/gu)) {
    if ("([{".includes(token[0])) depth += 1;
    if (")]}".includes(token[0])) depth -= 1;
    if (depth === 0 && /^(?:;|\}\s*\w)/u.test(text.slice(token.index))) start = token.index + 1;
  }
  const last = text.slice(start);
  const isExpression = hasValue && !/^\s*(?:for|while|if|else|try|catch|finally)\b/u.test(last);
  return isExpression ? `${text.slice(0, start)} ${show}((${last}\n));` : `${text}\n;`;
}

/** javac is slow to start, so it gets all rows at once, and again without those that it refuses. */
function compileJava(): readonly string[] {
  const imports = /\b(?:package|import) [\w.* ]+;/gu;
  const prefix = /\bpackage ([\w.]+);/u.exec(header)?.[1]?.concat(".") ?? "";
  const options = `-cp ${quote(`${folder}:${flags}`)}`;
  const rows = calls.map((call, i) => ({ call, name: `Row${i}`, hasValue: true, error: "" }));
  for (let left = rows; left.length > 0; left = left.filter(({ error }) => !error)) {
    for (const { call, name, hasValue } of left) {
      const source = `${header.match(imports)?.join(" ") ?? ""} import java.util.*;
        public class ${name} extends quorum.Show { ${header.replace(imports, "")}
          protected void quorumCall() throws Throwable { ${writeBody(call, "quorumShow", hasValue)} }
        }`;
      fs.writeFileSync(`${folder}/${name}.java`, source);
    }
    const files = left.map(({ name }) => `${folder}/${name}.java`).join(" ");
    const output = compile(
      `javac -J-XX:TieredStopAtLevel=1 -encoding UTF-8 -proc:none -nowarn ${options} ` +
        `-d ${folder} ${quote(`${__dirname}/Show.java`)} ${files}`,
    );
    if (output === null) break;
    const findError = (name: string) => output.search(new RegExp(`/${name}.java:\\d+: error`, "u"));
    const refused = left.filter(({ name }) => findError(name) >= 0);
    for (const row of refused.length > 0 ? refused : left) {
      const error = firstError(output.slice(Math.max(0, findError(row.name))));
      if (row.hasValue && /'void'|illegal parenthesized/u.test(error)) row.hasValue = false;
      else row.error = error || "javac failed";
    }
  }
  const java = `java -XX:+UseSerialGC -XX:-UsePerfData -Xmx512m ${options} quorum.Show`;
  return rows.map(({ name, error }) =>
    error ? refuse(error) : `${java} ${prefix}${name} ${valueFile}`,
  );
}

/** The repository's sources among the flags are compiled once for all rows. */
function compileNative(compiler: string): readonly string[] {
  const expand = ["-c", `printf '%s\\n' ${flags.replaceAll("\n", " ")}`];
  const words = spawnSync("bash", expand, { encoding: "utf8" }).stdout.match(/.+/gu) ?? [];
  const sources = words.filter((word) => /\.(?:c|cc|cpp|cxx)$/u.test(word));
  const others = words.filter((word) => !sources.includes(word));
  const options = ["-I.", ...others].map(quote).join(" ");
  for (const [i, source] of sources.entries()) {
    // A program's own `main` would collide with that of the row.
    const output = compile(`cc -c -Dmain=main${i} ${quote(source)} ${options} -o ${folder}/${i}.o`);
    if (output !== null) return calls.map(() => refuse(firstError(output)));
  }
  const objects = sources.map((_, i) => `${folder}/${i}.o`).join(" ");
  const libraries = others.flatMap((word) => /(?<=^-L).+|.*(?=\/[^/]*\.so\b)/u.exec(word) ?? []);
  const search = libraries.map((one) => quote(`-Wl,-rpath,${one}`)).join(" ");
  return calls.map((call, i) => {
    const program = `${folder}/row${i}`;
    const build = (hasValue: boolean) => {
      const source = `${header}\n#include "${__dirname}/show.h"
        static void quorum_call(void) { ${writeBody(call, "quorum_show", hasValue)} }\n`;
      fs.writeFileSync(`${program}.${extension}`, source);
      const inputs = `${program}.${extension} ${objects} ${options} ${search}`;
      return compile(`LC_ALL=C ${compiler} ${inputs} -lm -o ${program}`);
    };
    const first = build(true);
    const output = first !== null && /\bvoid\b/u.test(firstError(first)) ? build(false) : first;
    return output === null ? `${program} ${valueFile}` : refuse(firstError(output));
  });
}

const compiler = extension === "c" ? "cc -Werror=implicit-function-declaration" : "c++";
console.log((extension === "java" ? compileJava() : compileNative(compiler)).join("\n"));
