package mcp

import (
	"io"
	"net/http/httptest"
	"testing"
	"testing/synctest"
	"time"
)

func TestARelayedStreamGetsKeepAlivesOnlyAsWholeBlocks(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		events, server := io.Pipe()
		go func() {
			for _, part := range []string{"id: 1\ndata: 1\n\n", "id: 2\n", "data: 2\n\n"} {
				_, _ = io.WriteString(server, part)
				time.Sleep(16 * time.Second)
			}
			_ = server.Close()
		}()
		w := httptest.NewRecorder()
		copyEvents(t.Context(), w, nil, events)
		const alive = ": keep-alive\nid:\n\n"
		if got, want := w.Body.String(), "id: 1\ndata: 1\n\n"+alive+"id: 2\ndata: 2\n\n"+alive; got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	})
}
