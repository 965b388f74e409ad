package httpapi

import (
	"net/http/httptest"
	"testing"
	"testing/synctest"
	"time"
)

// Once an event has had an id, httpx-sse yields an event at every blank line.
func TestAKeepAliveEndsNoEvent(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		w := httptest.NewRecorder()
		stream := NewEventStream(w)
		stream.Send("", "a", 1)
		time.Sleep(KeepAlive + time.Second)
		stream.Send("", "", 2)
		stream.Close()
		if got, want := w.Body.String(), "data: 1\nid: a\n\n: keep-alive\ndata: 2\n\n"; got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	})
}
