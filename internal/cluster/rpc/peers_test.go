package rpc

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/aether-gateway/gateway/internal/cluster/presence"
)

func greet(name string) Handler {
	return func(_ context.Context, q []byte) []byte { return fmt.Appendf(nil, "%s to %s", name, q) }
}

func TestCallAllReachesEveryGateway(t *testing.T) {
	t.Parallel()
	w := &world{}
	a := w.peers(t, "a")
	for _, p := range []struct {
		name  string
		peers *Peers
	}{{"a", a}, {"b", w.peers(t, "b")}, {"c", w.peers(t, "c")}} {
		p.peers.Handle("greet", greet(p.name))
	}
	responses, certain := a.CallAll(t.Context(), "greet", []byte("you"))
	if !certain || len(responses) != 3 {
		t.Fatalf("%v, certain %v", responses, certain)
	}
	for _, got := range responses {
		if got.Err != nil || string(got.Payload) != got.From.ID+" to you" {
			t.Errorf("%s: %q, %v", got.From.ID, got.Payload, got.Err)
		}
	}
}

func TestCallAllReportsUnsupportedAndSilentGateways(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		w := &world{lose: func(to, _ string) bool { return to == "deaf" }}
		a := w.peers(t, "a")
		w.peers(t, "old")
		w.peers(t, "deaf").Handle("greet", greet("deaf"))
		a.Handle("greet", greet("a"))
		began := time.Now()
		responses, _ := a.CallAll(t.Context(), "greet", nil)
		want := []error{nil, ErrUnsupported, ErrTimeout}
		for i, got := range responses {
			if !errors.Is(got.Err, want[i]) {
				t.Errorf("%s: %v, want %v", got.From.ID, got.Err, want[i])
			}
		}
		if took := time.Since(began); took != DefaultTimeout {
			t.Errorf("it took %s", took)
		}
		// A caller with a deadline has time left to use the partial result.
		for limit, want := range map[time.Duration]time.Duration{time.Second: 750 * time.Millisecond, time.Minute: DefaultTimeout} {
			ctx, cancel := context.WithTimeout(t.Context(), limit)
			began = time.Now()
			if responses, _ := a.CallAll(ctx, "greet", nil); responses[0].Err != nil || !errors.Is(responses[2].Err, ErrTimeout) {
				t.Errorf("%v", responses)
			}
			if took := time.Since(began); took != want {
				t.Errorf("within %s it took %s", limit, took)
			}
			cancel()
		}
	})
}

func TestLostNoticesAreResentAndHandledOnce(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		lost := map[string]int{}
		w := &world{lose: func(_, kind string) bool {
			lost[kind]++
			return lost[kind] == 1
		}}
		a, b := w.peers(t, "a"), w.peers(t, "b")
		var calls int
		b.Handle("count", func(context.Context, []byte) []byte {
			calls++
			return fmt.Append(nil, calls)
		})
		got, err := a.Call(t.Context(), "b", "count", nil)
		if err != nil || string(got) != "1" || calls != 1 {
			t.Errorf("%q, %v after %d calls", got, err, calls)
		}
	})
}

func TestRequestResentWhileItRunsIsHandledOnce(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		w := &world{}
		a, b := w.peers(t, "a"), w.peers(t, "b")
		var calls atomic.Int32
		b.Handle("slow", func(context.Context, []byte) []byte {
			calls.Add(1)
			time.Sleep(DefaultTimeout - time.Millisecond)
			return nil
		})
		if _, err := a.Call(t.Context(), "b", "slow", nil); err != nil || calls.Load() != 1 {
			t.Errorf("%v after %d calls", err, calls.Load())
		}
	})
}

func TestResponseIsKeptOnlyWhileItsCallerMayWait(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		var responses, calls atomic.Int32
		w := &world{lose: func(_, kind string) bool {
			if kind == peersProtocol.responseKind {
				responses.Add(1)
			}
			return false
		}}
		w.peers(t, "a")
		b := w.peers(t, "b")
		b.Handle("count", func(context.Context, []byte) []byte { return fmt.Append(nil, calls.Add(1)) })
		for _, step := range []struct {
			after     time.Duration
			responses int32
		}{{0, 1}, {DefaultTimeout - time.Nanosecond, 2}, {time.Nanosecond, 2}, {time.Hour, 2}} {
			time.Sleep(step.after)
			synctest.Wait()
			b.onRequest(presence.Notice{From: "a", Payload: encodeRequest(1, "count", nil)})
			synctest.Wait()
			if responses.Load() != step.responses || calls.Load() != 1 {
				t.Errorf("after another %s: %d responses and %d calls, want %d and 1", step.after, responses.Load(), calls.Load(), step.responses)
			}
		}
		for notice := range b.shared.responses.Values() {
			if notice != nil {
				t.Errorf("the response %q is still in memory", notice)
			}
		}
	})
}

func TestExpiredResponseDoesNotEvictANewerOne(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		w := &world{}
		a, b := w.peers(t, "a"), w.peers(t, "b")
		b.Handle("greet", greet("b"))
		for _, calls := range []int{1, maxCachedResponses} {
			for range calls {
				if _, err := a.Call(t.Context(), "b", "greet", nil); err != nil {
					t.Fatal(err)
				}
			}
			time.Sleep(DefaultTimeout / 2)
		}
		synctest.Wait()
		for notice := range b.shared.responses.Values() {
			if notice == nil {
				t.Error("a response is missing while its caller may wait")
			}
		}
	})
}

func TestPeersRejectLargePayloads(t *testing.T) {
	t.Parallel()
	w := &world{}
	a, b := w.peers(t, "a"), w.peers(t, "b")
	b.Handle("much", func(context.Context, []byte) []byte { return make([]byte, MaxPayload+1) })
	b.Handle("most", func(context.Context, []byte) []byte { return make([]byte, MaxPayload) })
	if _, err := a.Call(t.Context(), "b", "much", nil); !errors.Is(err, ErrTooLarge) {
		t.Errorf("a response: %v", err)
	}
	if _, err := a.Call(t.Context(), "b", "most", make([]byte, MaxPayload+1)); !errors.Is(err, ErrTooLarge) {
		t.Errorf("a request: %v", err)
	}
	if got, err := a.Call(t.Context(), "b", "most", make([]byte, MaxPayload)); err != nil || len(got) != MaxPayload {
		t.Errorf("the largest: %d bytes, %v", len(got), err)
	}
}

func TestPeersBoundTheirStateAndFailAfterClose(t *testing.T) {
	t.Parallel()
	w := &world{}
	a, b := w.peers(t, "a"), w.peers(t, "b")
	b.Handle("greet", greet("b"))
	for range maxCachedResponses + 10 {
		if _, err := a.Call(t.Context(), "b", "greet", nil); err != nil {
			t.Fatal(err)
		}
	}
	b.mu.Lock()
	if n := b.shared.responses.Len(); n != maxCachedResponses {
		t.Errorf("%d responses are cached", n)
	}
	b.mu.Unlock()
	a.mu.Lock()
	if len(a.calls) != 0 {
		t.Errorf("%d requests are open", len(a.calls))
	}
	a.mu.Unlock()
	a.Close()
	if _, err := a.Call(t.Context(), "b", "greet", nil); !errors.Is(err, presence.ErrClosed) {
		t.Errorf("after Close: %v", err)
	}
}

func TestPeersStartNoHandlerBeyondTheLimitOrAfterClose(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		var started atomic.Int32
		b := (&world{}).peers(t, "b")
		b.Handle("wait", func(ctx context.Context, _ []byte) []byte {
			started.Add(1)
			<-ctx.Done()
			return nil
		})
		request := func(id uint64) {
			b.onRequest(presence.Notice{From: "a", Payload: encodeRequest(id, "wait", nil)})
			synctest.Wait()
		}
		for id := range uint64(maxHandling + 1) {
			request(id)
		}
		if n := started.Load(); n != maxHandling {
			t.Errorf("%d handlers run, want %d", n, maxHandling)
		}
		b.Close()
		request(maxHandling + 1)
		if n := started.Load(); n != maxHandling {
			t.Errorf("%d handlers have run after Close, want %d", n, maxHandling)
		}
	})
}

func FuzzDecode(f *testing.F) {
	f.Add(encodeRequest(1, "kind", []byte("q")))
	f.Add(encodeResponse(1, statusTooLarge, nil))
	f.Fuzz(func(t *testing.T, b []byte) {
		if id, kind, q, ok := decodeRequest(b); ok && !bytes.Equal(encodeRequest(id, kind, q), b) {
			t.Errorf("the request %x does not survive a round trip", b)
		}
		if id, s, payload, ok := decodeResponse(b); ok && !bytes.Equal(encodeResponse(id, s, payload), b) {
			t.Errorf("the response %x does not survive a round trip", b)
		}
	})
}

func TestFrequentKindDoesNotCrowdOutOthers(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		w, done := &world{}, make(chan error)
		a, b := w.peers(t, "a"), w.peers(t, "b")
		b.Handle("greet", greet("b"))
		b.HandleFrequent("slow", func(context.Context, []byte) []byte {
			time.Sleep(time.Second)
			return nil
		})
		for range 2 * maxHandling {
			go func() {
				_, err := a.Call(t.Context(), "b", "slow", nil)
				done <- err
			}()
		}
		synctest.Wait()
		began := time.Now()
		if _, err := a.Call(t.Context(), "b", "greet", nil); err != nil || time.Since(began) > 0 {
			t.Errorf("%v after %s", err, time.Since(began))
		}
		for range 2 * maxHandling {
			if err := <-done; err != nil {
				t.Error(err)
			}
		}
	})
}
