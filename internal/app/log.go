package app

import (
	"context"
	"io"
	"log/slog"
	"os"
	"slices"
	"time"

	"github.com/lmittmann/tint"
	"github.com/mattn/go-isatty"

	"github.com/aether-gateway/gateway/internal/config"
)

// NewLogger returns a logger that writes text to a terminal and JSON elsewhere, unless the format
// is configured. It suppresses repeated warnings.
func NewLogger(w io.Writer, level, format string) *slog.Logger {
	var min slog.Level
	if err := min.UnmarshalText([]byte(level)); err != nil {
		min = slog.LevelInfo
	}
	terminal := IsTerminal(w)
	if format == "text" || format == "auto" && terminal {
		return slog.New(newRepeatFilter(tint.NewTextHandler(w, &tint.Options{Level: min, TimeFormat: time.TimeOnly, NoColor: !terminal, ReplaceAttr: readable})))
	}
	return slog.New(newRepeatFilter(slog.NewJSONHandler(w, &slog.HandlerOptions{Level: min, ReplaceAttr: readable})))
}

// readable writes durations as 1.6s, not as a number of nanoseconds.
func readable(_ []string, a slog.Attr) slog.Attr {
	if a.Value.Kind() == slog.KindDuration {
		a.Value = slog.StringValue(a.Value.Duration().String())
	}
	return a
}

// IsTerminal reports whether a writer is a terminal.
func IsTerminal(w io.Writer) bool {
	f, ok := w.(*os.File)
	return ok && isatty.IsTerminal(f.Fd())
}

// logNotes logs the mistakes that do not prevent a start, and the signing keys that other users can read.
func logNotes(log *slog.Logger, cfg *config.Config) {
	for _, n := range slices.Concat(cfg.Warnings(), cfg.Notes(), ExposedPasswords(cfg)) {
		log.LogAttrs(context.Background(), slog.LevelWarn, "configuration: "+n.Text, slog.String("key", n.Key), slog.String("source", n.Source.String()))
	}
	for _, path := range ExposedKeys(KeyFiles(cfg)) {
		log.Warn("configuration: "+ExposedText(path), "key", "jwt.key_file")
	}
}
