package client

import (
	"bytes"
	"log"
	"log/slog"
	"strings"
	"testing"
)

// This test is not parallel, because it redirects the default logger.
func TestWithoutALoggerAPanicGoesToTheDefaultOne(t *testing.T) {
	defer log.SetOutput(log.Writer())
	for logger, want := range map[*slog.Logger]bool{nil: true, slog.New(slog.DiscardHandler): false} {
		var out bytes.Buffer
		log.SetOutput(&out)
		call := &Call{c: &Client{opts: Options{Addr: "127.0.0.1:1", Token: "t", Identity: Agent("w", "i", "s"), Logger: logger}}}
		if err := call.c.opts.fill(); err != nil {
			t.Fatal(err)
		}
		_ = panickingHandler(t.Context(), call)
		if got := out.String(); strings.Contains(got, "panicked") != want || strings.Contains(got, "panickingHandler") != want {
			t.Errorf("with the logger %v, the default one got %q", logger, got)
		}
	}
}
