# What the corrector of an elected patch is told in special cases.

conflicts: >-
  The branch has moved, and the edits that no longer apply are missing from your workspace. Make them
  again, so that both the patch and the newer work of others hold.

displaced: >-
  This failure need not be the patch's fault. If the patch needs no change, write `ANSWER as it is`.

unchanged: >-
  You changed nothing, so the failure would come back.

partOfPatch: >-
  Changed files that are not shown here, and that you can read: {{paths}}
