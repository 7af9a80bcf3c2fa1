// The skills that a repository keeps for coding agents. An agent is told their names and what they
// are for, and reads one when it needs it. Source: https://agentskills.io/specification.
import { parse } from "yaml";
import { field, readText } from "../../languages/manifests.ts";
import { resolveLinks } from "../checkout/files.ts";
import { orElse } from "../kernel.ts";
import { clipText } from "../text/clip.ts";
import { sanitize } from "../text/sanitize.ts";
import { selectPaths, type Tree } from "../tree.ts";

const [skillsMax, descriptionMax] = [40, 300];

const skillsIn = selectPaths((path) =>
  /^\.(?:agents|claude|github)\/skills\/[^\n]+\/SKILL\.md$/u.test(path),
);

/** One paragraph, or none. A skill that is kept in several folders is listed once. */
export function skillsText(tree: Tree): readonly string[] {
  const skills = skillsIn(tree).flatMap((path) => readSkill(tree, path));
  const lines = [...Map.groupBy(skills, ({ name }) => name).values()]
    .flatMap((same) => same.slice(0, 1))
    .slice(0, skillsMax)
    .map(({ name, path, description }) => `${name} (${path}): ${description}`);
  return lines[0] ? [["--- skills: read one if it fits your work", ...lines].join("\n")] : [];
}

function readSkill(tree: Tree, listed: string) {
  const path = resolveLinks(tree, listed) ?? listed;
  const header =
    /^\uFEFF?---\r?\n([^]{0,4000}?)\r?\n---/u.exec(readText(tree, path) ?? "")?.[1] ?? "";
  const data = orElse((): unknown => parse(header, { logLevel: "error" }), null);
  // Many headers are no valid YAML, because a description has a colon.
  const read = (key: string): string => {
    const value = field(data, key) ?? new RegExp(`^${key}:(.*)`, "mu").exec(header)?.[1];
    return typeof value === "string" ? sanitize(value).text.replace(/\s+/gu, " ").trim() : "";
  };
  // Such a skill, as one that deploys, is only for a person to start.
  if (!read("description") || field(data, "disable-model-invocation") === true) return [];
  const name = clipText(read("name") || (listed.split("/").at(-2) ?? ""), 64);
  return [{ name, path, description: clipText(read("description"), descriptionMax) }];
}
