//go:build integration || race

package a2a

import (
	"context"
	"iter"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/a2aproject/a2a-go/v2/a2a"
	"github.com/a2aproject/a2a-go/v2/a2asrv"

	"github.com/aether-gateway/gateway/internal/api/httpapi"
)

// silentTask sends its first event, and then nothing for longer than the keep-alive.
type silentTask struct{ a2asrv.RequestHandler }

func (silentTask) SubscribeToTask(context.Context, *a2a.SubscribeToTaskRequest) iter.Seq2[a2a.Event, error] {
	return func(yield func(a2a.Event, error) bool) {
		yield(&a2a.Task{ID: "t"}, nil)
		time.Sleep(httpapi.KeepAlive + time.Second)
	}
}

// The library gives each event an id, after which httpx-sse would take its keep-alive for an empty event.
func TestAKeepAliveClearsTheLastID(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		w, body := httptest.NewRecorder(), strings.NewReader(`{"jsonrpc":"2.0","id":1,"method":"SubscribeToTask","params":{"id":"t"}}`)
		transport := a2asrv.NewJSONRPCHandler(silentTask{}, a2asrv.WithTransportKeepAlive(httpapi.KeepAlive))
		transport.ServeHTTP(&agentRequest{ResponseWriter: w}, httptest.NewRequestWithContext(t.Context(), http.MethodPost, "/", body))
		if got := w.Body.String(); !strings.HasSuffix(got, "}\n\n: keep-alive\nid:\n\n") {
			t.Errorf("the stream is %q", got)
		}
	})
}
