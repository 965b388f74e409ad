package join

import (
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"net/url"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"github.com/aether-gateway/gateway/internal/base/delay"
)

type transportFunc func(*http.Request) (*http.Response, error)

func (f transportFunc) RoundTrip(r *http.Request) (*http.Response, error) { return f(r) }

// slowBody is an empty body whose end arrives late.
type slowBody time.Duration

func (b slowBody) Read([]byte) (int, error) {
	time.Sleep(time.Duration(b))
	return 0, io.EOF
}

func TestOnlyAServerThatHangsTimesOut(t *testing.T) {
	t.Parallel()
	const limit, never = 45 * time.Second, 24 * time.Hour
	for name, c := range map[string]struct {
		probes bool
		// The server answers probes until aliveFor has passed.
		upload, responds, aliveFor, took time.Duration
		probeErr                         error
		timesOut                         bool
	}{
		"quick":                   {responds: limit - time.Second, took: limit - time.Second},
		"hangs":                   {responds: never, aliveFor: never, took: limit, timesOut: true},
		"slow caller":             {upload: time.Hour, responds: time.Second, took: time.Hour + time.Second},
		"hangs after the upload":  {upload: time.Hour, responds: never, took: time.Hour + limit, timesOut: true},
		"slow and alive":          {probes: true, responds: time.Hour, aliveFor: never, took: time.Hour},
		"slow and shutting down":  {probes: true, responds: time.Hour, aliveFor: never, probeErr: syscall.ECONNREFUSED, took: time.Hour},
		"busy with this one call": {probes: true, responds: limit - time.Second, took: limit - time.Second},
		"hangs for all":           {probes: true, responds: never, took: limit, timesOut: true},
		"accepts no more":         {probes: true, responds: never, aliveFor: never, probeErr: syscall.ETIMEDOUT, took: limit, timesOut: true},
		"hangs later":             {probes: true, responds: never, aliveFor: 61 * time.Second, took: time.Minute + limit, timesOut: true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			synctest.Test(t, func(t *testing.T) {
				began := time.Now()
				w := watchdog{limit: limit, next: transportFunc(func(r *http.Request) (*http.Response, error) {
					wait := never
					switch {
					case r.Method != http.MethodOptions:
						_, _ = io.Copy(io.Discard, r.Body)
						wait = c.responds
					case c.probeErr != nil:
						return nil, c.probeErr
					case time.Since(began) < c.aliveFor:
						wait = 0
					}
					if wait > 0 && !delay.Sleep(r.Context(), wait) {
						return nil, r.Context().Err()
					}
					return &http.Response{Body: http.NoBody, Request: r}, nil
				})}
				if c.probes {
					w.probe = &url.URL{}
				}
				response, err := w.RoundTrip(httptest.NewRequestWithContext(t.Context(), http.MethodPost, "/", slowBody(c.upload)))
				if _, timedOut := errors.AsType[*TimeoutError](err); timedOut != c.timesOut || time.Since(began) != c.took {
					t.Errorf("got %v after %s; want the end after %s", err, time.Since(began), c.took)
				}
				if err == nil {
					defer response.Body.Close()
					if time.Sleep(never); response.Request.Context().Err() != nil {
						t.Error("the limit cut off a response that had begun")
					}
				}
			})
		})
	}
}
