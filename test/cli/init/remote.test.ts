// Git remotes as addresses on GitHub.
import { expect, it } from "vitest";
import { parseRemote } from "../../../src/cli/init/remote.ts";

it.each([
  ["https://github.com/octo/my.repo.git", "https://github.com"],
  ["https://me:a-token@github.com/octo/my.repo/", "https://github.com"],
  ["git@github.com:octo/my.repo.git", "https://github.com"],
  ["git@github.com-work:octo/my.repo", "https://github.com"],
  ["ssh://git@ssh.github.com:443/octo/my.repo.git", "https://github.com"],
  ["ssh://git@code.example.com:2222/octo/my.repo.git", "https://code.example.com"],
  ["https://me:a-token@code.example.com:8443/octo/my.repo", "https://code.example.com:8443"],
  ["https://github.com.example.com/octo/my.repo", "https://github.com.example.com"],
])("finds the website of %s", (url, site) => {
  expect(parseRemote(url)).toEqual({ site, repository: "octo/my.repo" });
});

it.each([
  "/srv/repo",
  "../octo/repo",
  "file:///octo/repo",
  "work:octo/repo",
  "git@gitlab.com:octo/repo.git",
  "https://code.example.com/group/octo/repo",
])("finds none for %s", (url) => {
  expect(parseRemote(url)).toBeNull();
});
