// The public registries of each language, and the variables that keep its package managers offline.

export const npm = "https://registry.npmjs.org";
export const central = "https://repo.maven.apache.org/maven2/";
const maven = [central, "https://repo1.maven.org/maven2/"];

/** URL prefixes. */
export const registriesOf = {
  npm: [`${npm}/`],
  deno: [`${npm}/`, "https://jsr.io/", "https://npm.jsr.io/", "https://deno.land/"],
  python: ["https://pypi.org/simple/", "https://files.pythonhosted.org/"],
  go: [
    "https://proxy.golang.org/",
    "https://sum.golang.org/",
    // The proxy redirects to this bucket for large modules.
    "https://storage.googleapis.com/proxy-golang-org-prod/",
  ],
  cargo: ["https://index.crates.io/", "https://static.crates.io/"],
  maven,
  gradle: [...maven, "https://plugins.gradle.org/m2/", "https://plugins-artifacts.gradle.org/"],
  ruby: ["https://rubygems.org/", "https://index.rubygems.org/"],
} as const;

export const publicRegistries: readonly string[] = [...new Set(Object.values(registriesOf).flat())];

export const offlineVariables = {
  npm: {
    npm_config_offline: "true",
    npm_config_update_notifier: "false",
    pnpm_config_verify_deps_before_run: "false",
    YARN_ENABLE_NETWORK: "0",
  },
  python: { UV_NO_SYNC: "1", UV_OFFLINE: "1", PIP_NO_INDEX: "1" },
  go: { GOPROXY: "off" },
  cargo: { CARGO_NET_OFFLINE: "true" },
  maven: { MAVEN_ARGS: "--offline" },
} as const;
