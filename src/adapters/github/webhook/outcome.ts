// The outcomes of a webhook: what Quorum has to do because of it, if anything.
import type { Instant, Sha } from "../../../core/kernel.ts";
import type { ButtonVerb } from "../../../core/report/buttons.ts";
import type { Actor } from "../../../core/run/started.ts";
import type { RepositoryRef } from "../../../core/run/names.ts";
import { actionsApp } from "../../../core/run/workflow-token.ts";
import type { Where } from "../runs.ts";

export interface Own {
  readonly appId: number;
  /** The app's bot account, `name[bot]`; null when it is not known yet. */
  readonly login: string | null;
}

export interface Labels {
  readonly plan: string;
  readonly auto: string;
}

export const defaultLabels: Labels = { plan: "quorum", auto: "quorum:auto" };

/** On a pull request, it asks for a check of each commit. */
export const checkLabel = "quorum:check";

/** Null for another label. GitHub itself takes names that differ in case for one label. */
export const modeOfLabel = (labels: Labels, name: string): "plan" | "auto" | null =>
  (["plan", "auto"] as const).find((mode) => labels[mode].toLowerCase() === name.toLowerCase()) ??
  null;

/** The name by which people mention the app. `github-actions` is every workflow's. */
export const appName = ({ login }: Own): string | undefined =>
  login === null || login === actionsApp.login ? undefined : login.replace(/\[bot\]$/, "");

/** An issue as the webhook carried it. */
export interface IssueSeen {
  readonly id: number;
  readonly number: number;
  readonly title: string;
  readonly body: string;
  /** Null when the account is gone. */
  readonly author: Actor | null;
  readonly open: boolean;
  readonly isPull: boolean;
  /** Those with a colon, which may choose a base branch or a project; absent for none. */
  readonly labels?: readonly string[];
  /** It was read later, and is no longer what the sender saw. */
  readonly isEdited?: true;
}

/** An issue as GitHub shows it now. */
export interface IssueNow {
  readonly id: number;
  readonly state: "open" | "closed";
  readonly labels: readonly string[];
  readonly title: string;
  readonly body: string;
  readonly updatedAt: Instant;
}

export interface Place {
  readonly repository: RepositoryRef;
  readonly defaultBranch: string;
}

/** An open pull request. */
export interface PullSeen {
  readonly repository: RepositoryRef;
  readonly head: Sha;
  /** Null if it comes from a fork. */
  readonly branch: string | null;
  readonly base: string;
}

export type Outcome =
  | { readonly kind: "ignored"; readonly why: string }
  | {
      readonly kind: "trigger";
      readonly place: Place;
      readonly issue: IssueSeen;
      readonly sender: Actor;
      readonly label: string;
      readonly mode: "plan" | "auto";
      /** GitHub's time of the label, ISO 8601. */
      readonly at: string;
      readonly isBot?: true;
    }
  | {
      readonly kind: "comment";
      readonly place: Place;
      readonly issue: IssueSeen;
      readonly sender: Actor;
      readonly commentId: number;
      readonly body: string;
      readonly at: string;
      /** For a comment in a review thread: the id of the thread's first comment. */
      readonly thread?: number;
      /** For the summary of a review, which takes no reactions: what its submission wakes. */
      readonly review?: Where;
      /** See `appName`. */
      readonly app?: string;
      /** It was read later, and is no longer what the sender wrote. */
      readonly isEdited?: true;
    }
  /** The issue's title or text was edited. */
  | {
      readonly kind: "edited";
      readonly place: Place;
      readonly issue: IssueSeen;
      /** Null for a bot. */
      readonly editor: Actor | null;
      readonly at: string;
    }
  /** The issue was closed, lost a label of Quorum's, or was deleted or transferred. */
  | {
      readonly kind: "halt";
      readonly place: Place;
      readonly issue: IssueSeen;
      readonly sender: Actor;
      readonly why: "closed" | "unlabelled" | "left";
    }
  /** `pull`: the pull request has a new head or base, so it may need a neutral gate. */
  | { readonly kind: "wake"; readonly where: Where; readonly pull?: PullSeen }
  /** Somebody used a button of Quorum's check, or "Re-run". */
  | {
      readonly kind: "pressed";
      readonly place: Place;
      readonly head: Sha;
      /** Null for a bot. */
      readonly sender: Actor | null;
      readonly button: ButtonVerb | "rerun";
      /** Null for a whole suite. */
      readonly externalId: string | null;
    }
  /** A push made GitHub create a check suite for Quorum. */
  | { readonly kind: "suite"; readonly repository: RepositoryRef; readonly head: Sha }
  | {
      readonly kind: "mergeGroup";
      readonly repository: RepositoryRef;
      readonly head: Sha;
      readonly pull: number;
    }
  | { readonly kind: "installation"; readonly installation: number; readonly gone: boolean };

export const ignored = (why: string): Outcome => ({ kind: "ignored", why });

/** Names a comment in keys. Those in review threads have ids of their own, and count down here. */
export const commentNumber = (one: { readonly commentId: number; readonly thread?: number }) =>
  one.thread === undefined ? one.commentId : -one.commentId;
