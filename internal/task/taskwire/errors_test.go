package taskwire

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"testing"

	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

func TestAStoreErrorIsLoggedUnlessTheClientHasLeft(t *testing.T) {
	for _, c := range []struct {
		cause  error
		logged bool
	}{
		{errors.New("connection refused"), true},
		{context.DeadlineExceeded, true},
		{context.Canceled, false},
	} {
		var log bytes.Buffer
		converter := NewErrors(t.Context(), slog.New(slog.NewTextHandler(&log, nil)), nil)
		if got := converter.StoreError(fmt.Errorf("read a task: %w", c.cause)); got.Code != wireerr.Unavailable {
			t.Errorf("%v: got the code %s, want %s", c.cause, got.Code, wireerr.Unavailable)
		}
		if logged := log.Len() > 0; logged != c.logged {
			t.Errorf("%v: logged is %t, want %t", c.cause, logged, c.logged)
		}
	}
}
