//go:build integration

package tables_test

import (
	"errors"
	"log/slog"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/aether-gateway/gateway/internal/store/tables"
)

func TestOnlyRepeatedFailuresAreLogged(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		failures, lines int
		apart           time.Duration
	}{{2, 0, time.Second}, {3, 1, time.Second}, {150, 3, time.Second}, {3, 1, time.Hour}, {5, 0, 24 * time.Hour}} {
		synctest.Test(t, func(t *testing.T) {
			var text strings.Builder
			log := tables.FailureLog{Log: slog.New(slog.NewTextHandler(&text, nil))}
			log.Rejected("another operation", errors.New("once"))
			for range c.failures {
				log.Rejected("save tasks", errors.New("no such column"))
				time.Sleep(c.apart)
			}
			if strings.Count(text.String(), "\n") != c.lines {
				t.Errorf("%+v:\n%s", c, &text)
			}
		})
	}
}
