// Which files are prose for people, so that a change to them alone needs nothing to be run.

/** Other text files, such as requirements.txt, are read by programs. */
export const isDocument = (file: string): boolean =>
  /\.(?:md|mdx|markdown|rst|adoc)$|^docs?\/.*\.txt$/iu.test(file);
