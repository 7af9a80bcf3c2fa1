# The last issues of a specification's backlog, which people and agents read.

conformance: >-
  Test these sections through the program's public interface: every example, every rule, and invalid
  input. The tests are first written from the specification alone. Where one fails, the specification
  decides whether the test or the program is corrected. Leave out what only a dropped issue would
  have built, and what an existing test checks in the same way.

tidy: >-
  Read the source that the earlier issues have added, as its future maintainer. Keep one copy of what
  exists twice, remove what nothing uses, follow one style, and move code to the file where a reader
  would look for it. Split a file that has several jobs. No result and no public name may change, and
  every test keeps its assertions.

readme: >-
  Say in the README what the program is for, how to use it, with a few short examples that work as
  shown, what its limits are, and how to run its tests. For maintainers, say what each source folder
  does, which design decisions hold across them, and what the ids in the titles of tests cite. Keep
  text that is still true, and add at most 130 lines. If the README is the specification, only add to
  its end.

# For the planner.

tooLong: >-
  its sections have {{chars}} chars, and its authors can read {{max}}. Name only the subsections that
  it needs, or split it. Counted, with introductions: {{sizes}}
