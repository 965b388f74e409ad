//go:build integration

package httpproxy

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net/http"
	"runtime"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/api/proxy"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/httpcall"
)

// random returns the same n bytes for the same seed.
func random(seed byte, n int) []byte {
	b := make([]byte, n)
	rand.NewChaCha8([32]byte{seed}).Read(b)
	return b
}

// maxInFlight is the largest window of a call, plus the chunks that a handler may have buffered.
const maxInFlight = 4<<20 + 256<<10

func TestSmallCall(t *testing.T) {
	t.Parallel()
	onBoth(t, func(t *testing.T, s *site) {
		s.serve("echo", func(w http.ResponseWriter, r *http.Request) {
			body, _ := io.ReadAll(r.Body)
			w.Header()["Set-Cookie"] = []string{"a=1; Expires=Wed, 21 Oct 2099 07:28:00 GMT", "b=2"}
			w.WriteHeader(http.StatusCreated)
			fmt.Fprintf(w, "%s %s %s %d %s", r.Method, r.RequestURI, r.Header.Get("Accept"), r.ContentLength, body)
		})
		req := s.request("PUT", "/a%2Fb/c?q=1&q=%20", strings.NewReader("\x00\xffbody"))
		req.Header["Accept"] = []string{"text/plain", "text/html"}
		response, err := (&http.Client{Transport: s.agent("shop", "caller").HTTPTransport("sv::echo::1")}).Do(req)
		got, err := text(response, err)
		must(t, err)
		if want := "PUT /a%2Fb/c?q=1&q=%20 text/plain, text/html 6 \x00\xffbody"; got != want || response.StatusCode != 201 || response.ContentLength != int64(len(want)) {
			t.Errorf("got %d, %d bytes, %q; want %q", response.StatusCode, response.ContentLength, got, want)
		}
		if cookies := response.Cookies(); len(cookies) != 2 || cookies[0].Expires.Year() != 2099 || cookies[1].Value != "2" {
			t.Errorf("got the cookies %v", cookies)
		}
		s.awaitNoCalls()
	})
}

func TestDownloadIsExactAndBounded(t *testing.T) {
	t.Parallel()
	onBoth(t, func(t *testing.T, s *site) {
		want := random(1, 20_000_000)
		var written atomic.Int64
		s.serve("files", func(w http.ResponseWriter, _ *http.Request) {
			for part := range slices.Chunk(want, 50_000) {
				n, _ := w.Write(part)
				written.Add(int64(n))
			}
		})
		s.serve("small", say("small"))
		caller := s.agent("shop", "caller")
		body := s.open(caller, "sv::files::1", "/").Body
		got := make([]byte, len(want))
		for read := 0; read < len(want); read += 1_000_000 {
			_, err := io.ReadFull(body, got[read:read+1_000_000])
			must(t, err)
			// The reader pauses for some calls, which the download must not hold up.
			for range 5 {
				if answer, err := s.get(caller, "sv::small::1", "/"); answer != "small" {
					t.Fatalf("beside the download: %q, %v", answer, err)
				}
			}
			if ahead := int(written.Load()) - read - 1_000_000; ahead > maxInFlight {
				t.Fatalf("the handler is %d bytes ahead of the reader", ahead)
			}
		}
		if n, err := body.Read(make([]byte, 1)); n != 0 || err != io.EOF || !bytes.Equal(got, want) {
			t.Errorf("the body differs, or it ended with %d, %v", n, err)
		}
		s.awaitNoCalls()
	})
}

func TestEventsArriveOneByOne(t *testing.T) {
	t.Parallel()
	onBoth(t, func(t *testing.T, s *site) {
		const events = 200
		event := func(i int) string { return fmt.Sprintf("id: %d\ndata: %x\n\n", i, random(byte(i), i)) }
		seen := make(chan struct{}, 1)
		s.serve("events", func(w http.ResponseWriter, r *http.Request) {
			w.Header().Set("Content-Type", "text/event-stream")
			for i := range events {
				io.WriteString(w, event(i))
				w.(http.Flusher).Flush()
				select {
				case <-seen:
				case <-r.Context().Done():
				}
			}
		})
		response := s.open(s.agent("shop", "caller"), "sv::events", "/")
		for i := range events {
			got := make([]byte, len(event(i)))
			if _, err := io.ReadFull(response.Body, got); err != nil || string(got) != event(i) {
				t.Fatalf("event %d: %q, %v", i, got, err)
			}
			seen <- struct{}{}
		}
		if rest, err := text(response, nil); rest != "" || err != nil || response.Header.Get("Content-Type") != "text/event-stream" {
			t.Errorf("the stream ended with %q, %v; headers %v", rest, err, response.Header)
		}
	})
}

func echo(w http.ResponseWriter, r *http.Request) { io.Copy(w, r.Body) }

// The sizes lie around the limits of an inline body, a chunk and a window.
func TestConcurrentBodiesOfEverySize(t *testing.T) {
	t.Parallel()
	onBoth(t, func(t *testing.T, s *site) {
		s.serve("echo", echo)
		var calls sync.WaitGroup
		for _, name := range []string{"first", "second"} { // their request ids collide
			transport := s.agent("shop", name).HTTPTransport("sv::echo::1")
			for i, size := range []int{0, 1, 4095, 4096, 65_535, 65_536, 65_537, 256 << 10, 256<<10 + 1, 3 << 20} {
				want := random(name[0]+byte(i), size)
				for _, body := range []io.Reader{bytes.NewReader(want), io.MultiReader(bytes.NewReader(want))} {
					req := s.request("POST", "/", body)
					calls.Go(func() {
						if got, err := text(transport.RoundTrip(req)); err != nil || got != string(want) {
							t.Errorf("%d bytes: got %d other bytes, %v", size, len(got), err)
						}
					})
				}
			}
		}
		calls.Wait()
		s.awaitNoCalls()
	})
}

func TestEveryEndOfTheCallerCancelsTheHandler(t *testing.T) {
	t.Parallel()
	onBoth(t, func(t *testing.T, s *site) {
		ended := make(chan struct{}, 3)
		s.serve("hang", hang(ended))
		caller := s.agent("shop", "caller")

		s.open(caller, "sv::hang::1", "/").Body.Close()
		await(s, "the handler of a closed body", ended)

		ctx, cancel := context.WithCancel(s.ctx)
		response, err := caller.HTTPTransport("sv::hang::1").RoundTrip(s.request("GET", "/", nil).WithContext(ctx))
		cancel()
		if _, err := text(response, err); !errors.Is(err, context.Canceled) {
			t.Errorf("a cancelled read: %v", err)
		}
		await(s, "the handler of a cancelled request", ended)

		response = s.open(caller, "sv::hang::1", "/")
		cutOff(caller)
		await(s, "the handler of a disconnected caller", ended)
		_, err = text(response, nil)
		wantError(t, err, client.CodeConnection, "")
		s.awaitNoCalls()
	})
}

func TestABrokenResponseIsNeverComplete(t *testing.T) {
	t.Parallel()
	onBoth(t, func(t *testing.T, s *site) {
		target := s.serve("broken", func(w http.ResponseWriter, r *http.Request) {
			if r.URL.Path == "/short" {
				w.Header().Set("Content-Length", "10")
			}
			io.WriteString(w, "half")
			w.(http.Flusher).Flush()
			switch r.URL.Path {
			case "/panic":
				panic("a defect")
			case "/exit":
				runtime.Goexit()
			case "/hang":
				<-r.Context().Done()
			}
		})
		caller := s.agent("shop", "caller")
		for _, path := range []string{"/short", "/panic", "/exit"} {
			got, err := s.get(caller, "sv::broken::1", path)
			if wantError(t, err, client.CodeHTTPFailed, "UPSTREAM_RESET"); got != "half" {
				t.Errorf("%s: read %q before the error", path, got)
			}
		}
		response := s.open(caller, "sv::broken::1", "/hang")
		cutOff(target)
		_, err := text(response, nil)
		wantError(t, err, client.CodeUnavailable, "SIDECAR_UNAVAILABLE")
		s.awaitNoCalls()
	})
}

func TestCloseWaitsForHTTPHandlers(t *testing.T) {
	t.Parallel()
	s := oneGateway(t)
	finish := make(chan struct{})
	target := s.serve("slow", func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/slow" {
			w.(http.Flusher).Flush()
			<-finish
		}
		io.WriteString(w, "whole")
	})
	caller := s.agent("shop", "caller")
	response := s.open(caller, "sv::slow::1", "/slow")
	closed := make(chan error, 1)
	go func() { closed <- target.Close(s.ctx) }()
	testwait.Eventually(s.t, "new calls to be refused", func() bool {
		_, err := s.get(caller, "sv::slow::1", "/")
		return client.CodeOf(err) == client.CodeUnavailable
	})
	close(finish)
	if got, err := text(response, nil); got != "whole" || err != nil {
		t.Errorf("got %q, %v", got, err)
	}
	must(t, await(s, "Close", closed))
}

func TestALoopOfCallsEnds(t *testing.T) {
	t.Parallel()
	s := oneGateway(t)
	var self atomic.Pointer[client.Client]
	var depth atomic.Int32
	self.Store(s.connect(s.near, client.Options{
		Identity: client.Agent("shop", "loop", "1"), Token: s.near.AgentToken("shop", "loop"),
		HTTPHandler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			depth.Add(1)
			got, err := text(self.Load().HTTPTransport("ag::shop::loop::1").RoundTrip(r))
			fmt.Fprint(w, got, err)
		}),
	}))
	if got, _ := s.get(self.Load(), "ag::shop::loop::1", "/"); !strings.Contains(got, "proxy_chain_depth_exceeded") || depth.Load() != 8 {
		t.Errorf("after %d calls: %q", depth.Load(), got)
	}
}

func TestACallerWithoutASession(t *testing.T) {
	t.Parallel()
	onBoth(t, func(t *testing.T, s *site) {
		ended := make(chan struct{}, 1)
		s.serve("hang", hang(ended))
		s.serve("echo", func(w http.ResponseWriter, r *http.Request) {
			io.WriteString(w, r.Header.Get(client.HTTPCallerHeader))
			echo(w, r)
		})
		a, _ := address.Agent("shop", "inside", "1")
		from := proxy.Caller{Principal: &acl.Principal{Kind: acl.Agent, Address: a, Workspace: "shop"}}
		body := random(2, 5<<20)
		if got, err := text(s.near.Proxy.RoundTrip(from, "sv::echo", s.request("POST", "/", bytes.NewReader(body)))); err != nil || got != a.String()+string(body) {
			t.Errorf("got %d bytes, %v", len(got), err)
		}
		response, err := s.near.Proxy.RoundTrip(from, "sv::hang::1", s.request("GET", "/", nil))
		must(t, err)
		response.Body.Close()
		await(s, "the handler to be cancelled", ended)
		for target, status := range map[string]int{"ag::shop::away::1": 503, "ag::other::bot::1": 403, "nonsense": 400} {
			_, err := s.near.Proxy.RoundTrip(from, target, s.request("GET", "/", nil))
			if e, ok := errors.AsType[*httpcall.Error](err); !ok || e.Status() != status || e.Offline != (status == 503) {
				t.Errorf("%s: %+v", target, err)
			}
		}
		s.awaitNoCalls()
	})
}
