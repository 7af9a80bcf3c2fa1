// What a page of the forge's site is, and what it works with.
import type { Html } from "../../../src/adapters/dashboard/html.ts";
import type { Runner } from "../actions/runner.ts";
import type { Forge } from "../forge.ts";
import type { Repository } from "../store.ts";

export interface Visit {
  readonly forge: Forge;
  /** Absent where the forge runs no workflows. */
  readonly runner?: Runner;
  readonly repository: Repository;
  /** `owner/name`, and the path of its pages. */
  readonly name: string;
  readonly home: string;
  /** Every visitor is the repository's owner. */
  readonly as: string;
  /** What the form for a new issue is filled with. */
  readonly draft: { readonly title: string; readonly body: string };
  /** The number in the path. */
  readonly number: number;
  /** Markdown: rendered for a browser, and as it was written for a script. */
  readonly render: (text: string) => Html;
  /** A field of the posted form. Throws 422 when it is missing or empty. */
  readonly field: (name: string) => string;
}

export interface View {
  readonly title: string;
  readonly body: Html;
}

/** By path below the repository, with N for a number. A form returns the path to show next. */
export interface Pages {
  readonly views: Readonly<Record<string, (visit: Visit) => View | Promise<View>>>;
  readonly forms: Readonly<Record<string, (visit: Visit) => string | Promise<string>>>;
}
