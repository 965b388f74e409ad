// Command gateway runs a gateway and the commands that operate one. Package cli implements it.
package main

import (
	"os"

	"github.com/aether-gateway/gateway/internal/cli"
)

func main() { os.Exit(cli.Main()) }
