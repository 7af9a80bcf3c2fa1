// Variables that keep tests away from real registries, and from the user's own cache and key.
import { tmpdir } from "node:os";
import { join } from "node:path";

export const offline = {
  QUORUM_PUBLIC_REGISTRIES: "0",
  QUORUM_REGISTRIES_PATH: "",
  QUORUM_MICROMAMBA: "off",
  QUORUM_CACHE: join(tmpdir(), `quorum-test-cache-${process.getuid?.()}`),
  ANTHROPIC_API_KEY: "",
  no_proxy: "*",
};
