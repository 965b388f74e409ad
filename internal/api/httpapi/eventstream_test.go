package httpapi

import (
	"net/http/httptest"
	"testing"
	"testing/synctest"
	"time"
)

// A client that splits a stream at blank lines needs one after each keep-alive. Once an event has had an id,
// httpx-sse yields an event at every blank line, so the keep-alive must then be a whole event.
func TestAKeepAliveIsABlockOfItsOwnAndNoEmptyEvent(t *testing.T) {
	t.Parallel()
	for id, want := range map[string]string{
		"":  "data: 1\n\ndata: 2\n\n: keep-alive\n\ndata: 3\n\n",
		"a": "data: 1\nid: a\n\ndata: 2\n\nevent: keep-alive\ndata: {}\n\ndata: 3\n\n",
	} {
		synctest.Test(t, func(t *testing.T) {
			w := httptest.NewRecorder()
			stream := NewEventStream(w)
			stream.Send("", id, 1)
			stream.Send("", "", 2)
			time.Sleep(KeepAlive + time.Second)
			stream.Send("", "", 3)
			stream.Close()
			if got := w.Body.String(); got != want {
				t.Errorf("got %q, want %q", got, want)
			}
		})
	}
}
