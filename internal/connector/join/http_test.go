package join

import (
	"net/http"
	"net/http/httptest"
	"sync/atomic"
	"testing"
)

func TestForwardDoesNotRepeatAPostWithAnIdempotencyKey(t *testing.T) {
	t.Parallel()
	for _, header := range []string{"Idempotency-Key", "X-Idempotency-Key"} {
		var posts atomic.Int32
		server := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
			if r.Method == http.MethodPost && r.Header.Get(header) == "7" {
				posts.Add(1)
				panic(http.ErrAbortHandler)
			}
		}))
		t.Cleanup(server.Close)
		u, err := ParseURL(server.URL)
		if err != nil {
			t.Fatal(err)
		}
		forward := Forward(NewServer(ServerOptions{URL: u}))
		for _, method := range []string{http.MethodGet, http.MethodPost} { // the GET leaves a connection to reuse
			r := httptest.NewRequestWithContext(t.Context(), method, "/orders/7/ship", http.NoBody)
			r.Header.Set(header, "7")
			forward.ServeHTTP(httptest.NewRecorder(), r)
		}
		if n := posts.Load(); n != 1 {
			t.Errorf("the server got %d requests with %s, want 1", n, header)
		}
	}
}
