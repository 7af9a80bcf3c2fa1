// What people plan for an issue, and what they remember of it.
import type { Admin } from "../forge/admin.ts";
import type { Method } from "../forge/policy.ts";
import type { Demands } from "./program.ts";
import type { PullThread, Thread } from "./threads.ts";

/** `dropped`: people closed the issue or its pull request. `waiting`: for a person, visibly. */
export type Ending = "merged" | "answered" | "refused" | "dropped" | "waiting";

export interface Story {
  readonly title: string;
  readonly repository: string;
  /** When it is opened, in days since the first Monday began. */
  readonly day: number;
  /** The maintainer who labels it and looks after it. */
  readonly owner: string;
  readonly author?: string;
  readonly labelledBy?: string;
  readonly labels: readonly string[];
  /** Results that the text asks for. */
  readonly asks?: Demands;
  /** Its functions do not exist yet. */
  readonly isNew?: true;
  /** Stands before what it asks for. */
  readonly text?: string;
  /** The folder of its project, with a slash. */
  readonly folder?: string;
  /** The default branch, unless it is given. */
  readonly base?: string;
  readonly method?: Method;
  /** Played in order, each as soon as the owner finds its moment. */
  readonly twists?: readonly Twist[];
  /** `merged`, unless it is given. */
  readonly ends?: Ending;
}

/**
 * What the owner finds. `soon` is half a minute after the last thing that they did; for `working`,
 * they keep watching the page.
 */
export type Moment =
  "soon" | "working" | "refused" | "brief" | "question" | "budget" | "pull" | "stopped" | "other";

export interface Twist {
  readonly what: string;
  readonly when: Moment;
  play(desk: Desk): Promise<unknown>;
}

/** What a comment should get: a reaction and no reply, a reply, or neither. */
export type Expected = "effect" | "reply" | "nothing";

/** What people noted while they worked on an issue. */
export interface Notes {
  readonly story: Story;
  readonly number: number;
  /** What the merged code has to return; null for a function that has to stay as it was. */
  readonly results: Record<string, number | null>;
  /** Texts that the merged files have to contain. */
  readonly texts: { readonly path: string; readonly text: string }[];
  readonly said: { readonly id: number; readonly expects: Expected }[];
  readonly commits: string[];
  /** How often they changed what the issue asks for after the approval. */
  lateEdits: number;
  /** The twists that are still to be played. */
  readonly twists: Twist[];
}

/** What the owner of an issue has before them on one visit. */
export interface Desk {
  readonly admin: Admin;
  readonly notes: Notes;
  readonly issue: Thread;
  /** The open pull request that the status asks them to look at. */
  readonly pull: PullThread | undefined;
  /** Where the work is to be merged. */
  readonly base: string;
  /** Comments on the issue as its owner, unless `as` says otherwise. */
  say(text: string, expects: Expected, as?: { by?: string; on?: number }): Promise<void>;
  /** Comments a command in one of the ways that people type it. */
  command(words: string, expects?: Expected, on?: number): Promise<void>;
  commit(branch: string, subject: string, files: Readonly<Record<string, string>>): Promise<void>;
}

export const pathIn = ({ folder = "" }: Story, name: string): string => `${folder}src/${name}.js`;
