// Prints the path of each file that go/parser cannot read.
package main

import (
	"fmt"
	"go/parser"
	"go/token"
	"os"
)

func main() {
	// The first argument is "--", without which `go run` would compile the files.
	for _, path := range os.Args[2:] {
		if _, err := parser.ParseFile(token.NewFileSet(), path, nil, 0); err != nil {
			fmt.Println(path)
		}
	}
}
