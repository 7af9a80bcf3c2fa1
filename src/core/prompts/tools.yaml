# An agent's tools: how they are offered, and which of them a reply uses, as calls or as text.

setupToolsText: >-
  try runs a recipe from nothing and shows the result. answer does the same, and ends your work if
  the recipe is accepted, so answer at once where the cause is plain. shell runs a command in a
  scratch copy with the environment of the last recipe, at first the detected one; a command that
  starts with the word `online` also reaches the registries. Nothing that you do there becomes part
  of a recipe. Every reply costs money: do all that you can in one, with short output. Without tool
  calls, write a line SHELL or TRY and a fenced block.
