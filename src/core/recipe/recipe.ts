// What a repository's jobs need besides what its manifests say: toolchains, servers and variables.

/** Each field adds to what is detected from the manifests, or replaces it. */
export interface Recipe {
  /** Where it comes from, for people: a workflow's path, "the settings" or "a setup agent". */
  readonly source: string;
  /** A version range for each main program, such as `python3: "3.12"`; "*" if any will do. */
  readonly toolchains?: Readonly<Record<string, string>>;
  /** Native libraries and programs from conda-forge, as `name` or `name=version`. */
  readonly packages?: readonly string[];
  readonly services?: readonly Service[];
  /** Values that the repository itself states, and so no secrets, whatever their names. */
  readonly env?: Readonly<Record<string, string>>;
  /** Replaces the detected installs. */
  readonly install?: RecipeInstall;
  /** The services that the workflow starts and that cannot be provided, for a warning. */
  readonly lacks?: readonly string[];
}

/** A server on the loopback of each job, which starts from a clean copy of its prepared data. */
export interface Service {
  readonly kind: "postgres" | "mysql" | "redis" | "mongodb";
  /** Such as "16". The nearest version that can be had is used. */
  readonly version?: string;
  /** By default the usual one. */
  readonly port?: number;
  /** Its names besides localhost. */
  readonly hosts?: readonly string[];
  readonly user?: string;
  readonly password?: string;
  /** For MySQL, where "" is none. By default `password`. */
  readonly rootPassword?: string;
  readonly databases?: readonly string[];
  /** For PostgreSQL, besides those of its contrib. */
  readonly extensions?: readonly ("pgvector" | "postgis")[];
}

interface RecipeInstall {
  /** Reaches the package registries, and nothing else. */
  readonly download: string;
  /** Runs after it without a network: install scripts, and builds of source packages. */
  readonly build?: string;
  /** The files that decide the result. */
  readonly files: readonly string[];
  /** Folders that it adds to PATH: relative to the tree, or starting with `~/`. */
  readonly path?: readonly string[];
}
