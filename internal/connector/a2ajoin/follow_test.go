//go:build integration || race

package a2ajoin_test

import (
	"bytes"
	"io"
	"net/http"
	"testing"
	"time"

	"github.com/a2aproject/a2a-go/v2/a2a"

	"github.com/aether-gateway/gateway/internal/api/a2a/a2atest"
)

func TestAServerOfVersion03IsPolledAfterItsStream(t *testing.T) {
	t.Parallel()
	for name, interrupt := range map[string]func(*fixture){
		"restart": func(f *fixture) { f.leave(); f.join() },
		"cut":     func(f *fixture) { f.server.CloseClientConnections() },
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := start(t, "JSON-RPC 0.3", true, time.Minute)
			c, server, requests := f.As("alice"), *f.handler.Load(), make(chan []byte, 2)
			id := f.Await(c, f.Submit(c, "slow").ID, begun).ID
			f.handler.Store(new(http.Handler(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				body, _ := io.ReadAll(r.Body)
				if r.Body = io.NopCloser(bytes.NewReader(body)); !bytes.Contains(body, []byte(`"probe"`)) {
					select {
					case requests <- body:
					default:
					}
				}
				server.ServeHTTP(w, r)
			}))))
			interrupt(f)
			for range cap(requests) {
				select {
				case body := <-requests:
					if !bytes.Contains(body, []byte(`"tasks/get"`)) {
						t.Errorf("the server got %s; want a poll", body)
					}
				case <-f.Ctx.Done():
					t.Fatal("the connector does not follow the task")
				}
			}
			f.proceed <- struct{}{}
			want(t, f.Await(c, id, a2atest.Ended), a2a.TaskStateCompleted, "one two", "")
		})
	}
}
