# Follows the first message, for a server that refuses the earlier replies as messages of their own.
retoldTurn: |-
  Earlier in this conversation, you replied:
  {{reply}}

  You were then told:
  {{feedback}}
