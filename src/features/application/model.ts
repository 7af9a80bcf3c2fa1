// Applications: what is known of how one starts, and the pictures of a change.

export interface PictureAddress {
  /** Of the file itself. Relative to the description where that is a file too. */
  readonly image: string;
  /** Where a person who cannot see it in the description can open it. */
  readonly page: string;
}
