// The port through which the dashboard learns who a person is and which repositories they may see.

/** The asynchronous methods reject with OutsideError. */
export interface SignIn {
  /** Where a person agrees to sign in. They come back to `back` with a code and the state. */
  address(back: string, state: string): string;
  /** @returns the person's token; null if the code is wrong, used or expired. */
  exchange(code: string, back: string): Promise<string | null>;
  /** @returns null if the token has expired or was revoked. */
  access(token: string): Promise<Access | null>;
  revoke(token: string): Promise<void>;
}

export interface Access {
  readonly login: string;
  /** The ids of the repositories that both the person and the app can read. */
  readonly repositories: ReadonlySet<number>;
}
