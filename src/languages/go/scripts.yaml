# How a model is told to write a comparison script in Go.

instructions: |-
  The script is a Go program that sees {{visible}} names:
  {{setupExample}}
  func main() {
    show(func() any { return values(F("a")) })
  }
  show (one row: value or panic) and values (for several results) are predefined.
  Use names that do not exist yet only inside show, not in a helper: then only that row fails.
  Begin with the package's own `package` line, without importing it, to see its unexported names, test helpers and t.
