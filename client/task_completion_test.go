package client

import (
	"log/slog"
	"math"
	"strings"
	"testing"
)

func TestAClampedCompletionWarnsOnceOfMoreThanARoundingError(t *testing.T) {
	var log strings.Builder
	c := &Client{opts: Options{Logger: slog.New(slog.NewTextHandler(&log, nil))}}
	for _, x := range []struct {
		given, want float64
		warnings    int
	}{{1.0000000000000002, 1, 0}, {-1e-17, 0, 0}, {0.5, 0.5, 0}, {math.Inf(1), 1, 1}, {-3, 0, 1}} {
		got, err := checkCompletion(c.clampCompletion(x.given))
		if got != x.want || err != nil || strings.Count(log.String(), "clamped") != x.warnings {
			t.Errorf("%v gives %v, %v and the log %q", x.given, got, err, &log)
		}
	}
	_, err := checkCompletion(c.clampCompletion(math.NaN()))
	if CodeOf(err) != CodeInvalidArgument {
		t.Errorf("NaN gives %v", err)
	}
}
