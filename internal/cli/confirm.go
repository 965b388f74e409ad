package cli

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"strings"

	"github.com/aether-gateway/gateway/internal/app"
)

// atMostFlag ties the --yes of a bulk change to the count that the run without it has shown.
type atMostFlag struct {
	AtMost *int64 `placeholder:"N" help:"With --yes: change nothing if more than N match by now. The run without --yes prints this flag."`
}

// checkCount fails if more items match than the operator has confirmed. It calls count only if the flag is set.
func (f atMostFlag) checkCount(count func() (int64, error)) error {
	if f.AtMost == nil {
		return nil
	}
	if *f.AtMost < 0 {
		return usagef("--at-most must not be negative")
	}
	n, err := count()
	if err == nil && n > *f.AtMost {
		return fmt.Errorf("nothing was changed, because %d match by now, and --at-most is %d", n, *f.AtMost)
	}
	return err
}

// confirmingFlags returns the flags that confirm the change of n items.
func confirmingFlags(n int64) string { return fmt.Sprintf("--yes --at-most %d", n) }

// canAsk reports whether both the standard input and the standard error are a terminal.
func (p *program) canAsk() bool {
	in, ok := p.stdin.(io.Writer)
	return ok && app.IsTerminal(in) && app.IsTerminal(p.stderr)
}

// confirm asks a question on the terminal and reports whether the answer is yes. An interrupt means no, and so does
// a standard input or a standard error that is no terminal.
func (p *program) confirm(ctx context.Context, question string) bool {
	if !p.canAsk() {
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
