package cli

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"strings"

	"github.com/aether-gateway/gateway/internal/app"
)

// confirm asks a question on the terminal and reports whether the answer is yes. An interrupt means no, and so does
// a standard input or a standard error that is no terminal.
func (p *program) confirm(ctx context.Context, question string) bool {
	if in, ok := p.stdin.(io.Writer); !ok || !app.IsTerminal(in) || !app.IsTerminal(p.stderr) {
		fmt.Fprintf(p.stderr, "%s Pass --yes to confirm.\n", printable(question))
		return false
	}
	fmt.Fprintf(p.stderr, "%s [y/N] ", printable(question))
	answer := make(chan string, 1)
	// A read from a terminal cannot be cancelled. After an interrupt, the process's exit ends it.
	go func() {
		line, _ := bufio.NewReader(p.stdin).ReadString('\n')
		answer <- strings.ToLower(strings.TrimSpace(line))
	}()
	select {
	case line := <-answer:
		return line == "y" || line == "yes"
	case <-ctx.Done():
		fmt.Fprintln(p.stderr)
		return false
	}
}
