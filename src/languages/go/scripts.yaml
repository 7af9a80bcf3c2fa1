# How a model is told to write a comparison script in Go.

instructions: |-
  The script is a Go program that sees {{visible}} names:
  {{setupExample}}
  func main() {
    show(func() any { return values(F("a")) })
  }
  show (one row: value or panic) and values (for several results) are predefined.
  On today's code, a new name fails its row, or all rows if a helper uses it.
  Begin with the package's own `package` line, without importing it, to see its unexported names, test helpers and t.
