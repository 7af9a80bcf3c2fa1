# What the corrector of an elected patch is told in special cases.

conflicts: >-
  The branch has moved, and the edits that no longer apply are missing from your workspace. Make them
  again, so that both the patch and the newer work of others hold.

unchanged: >-
  You changed nothing, so the failure would come back.

partOfPatch: >-
  Changed files that are not shown here, and that you can read: {{paths}}
