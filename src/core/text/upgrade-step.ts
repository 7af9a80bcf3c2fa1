// Points somebody who uses a removed feature to the changelog, which says what to do instead.

/** @param name what was removed, as the upgrade step names it in backticks. */
export const seeUpgradeStep = (name: string): string =>
  `see the upgrade step for \`${name}\` in Quorum's CHANGELOG.md`;
