//go:build integration

package app

import (
	"errors"
	"log/slog"
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

func TestFailedExportOfSpansIsLoggedOnceAMinute(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		var out strings.Builder
		failed := tracingFailed(slog.New(slog.NewTextHandler(&out, nil)))
		for second := range 90 {
			failed(errors.New("connection refused"))
			if want := 1 + second/60; strings.Count(out.String(), "connection refused") != want {
				t.Fatalf("after %d s, want %d warnings:\n%s", second, want, &out)
			}
			time.Sleep(time.Second)
		}
	})
}
