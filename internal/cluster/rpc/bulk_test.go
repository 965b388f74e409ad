package rpc

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"testing"
	"testing/synctest"
	"time"

	"github.com/aether-gateway/gateway/internal/cluster/presence"
)

func reversed(_ context.Context, request []byte) []byte {
	out := make([]byte, len(request))
	for i, b := range request {
		out[len(out)-1-i] = b
	}
	return out
}

func noise(size int) []byte {
	b := make([]byte, size)
	for i := range b {
		b[i] = byte(rand.Uint32())
	}
	return b
}

func TestBulkCarriesEverySizeDespiteLoss(t *testing.T) {
	t.Parallel()
	for _, lossy := range []bool{false, true} {
		t.Run(fmt.Sprintf("lossy=%v", lossy), func(t *testing.T) {
			t.Parallel()
			synctest.Test(t, func(t *testing.T) {
				w := &world{}
				if lossy {
					rnd := rand.New(rand.NewPCG(1, 2))
					w.lose = func(_, _ string) bool { return rnd.IntN(5) == 0 }
				}
				a := w.bulk(t, "a", reversed)
				w.bulk(t, "b", reversed)
				for _, size := range []int{0, 1, maxPart - 1, maxPart, maxPart + 1, 5*maxPart + 7, 1 << 20} {
					request := noise(size)
					response, err := a.Call(t.Context(), "b", request)
					if err != nil || !bytes.Equal(response, reversed(t.Context(), request)) {
						t.Fatalf("%d bytes: %v", size, err)
					}
					if response, err = a.Call(t.Context(), "a", request); err != nil || len(response) != size {
						t.Fatalf("a call to itself, %d bytes: %v", size, err)
					}
				}
				if a.heldBytes != 0 || len(a.calls) != 0 || a.callBytes != 0 {
					t.Errorf("left: %d bytes, %d requests of %d bytes", a.heldBytes, len(a.calls), a.callBytes)
				}
			})
		})
	}
}

func TestBulkPollsForASlowResponseWithoutResending(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		w := &world{}
		a := w.bulk(t, "a", reversed)
		calls := 0
		w.bulk(t, "b", func(ctx context.Context, q []byte) []byte {
			calls++
			select {
			case <-time.After(10 * time.Second):
			case <-ctx.Done():
			}
			return q
		})
		if _, err := a.Call(t.Context(), "b", noise(1<<20)); err != nil || calls != 1 {
			t.Fatalf("%v, %d calls", err, calls)
		}
		w.mu.Lock()
		n := w.sent
		w.mu.Unlock()
		if n > 60 { // 22 parts each way, and polls
			t.Errorf("%d notices", n)
		}
		short, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		if _, err := a.Call(short, "b", nil); !errors.Is(err, context.DeadlineExceeded) {
			t.Errorf("late: %v", err)
		}
	})
}

func TestBulkReportsImpossibleCalls(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		w := &world{}
		a := w.bulk(t, "a", reversed)
		b := w.bulk(t, "b", func(context.Context, []byte) []byte { return make([]byte, MaxBulkPayload+1) })
		if _, err := a.Call(t.Context(), "b", nil); !errors.Is(err, ErrTooLarge) {
			t.Errorf("response: %v", err)
		}
		if _, err := a.Call(t.Context(), "b", make([]byte, MaxBulkPayload+1)); !errors.Is(err, ErrTooLarge) {
			t.Errorf("request: %v", err)
		}
		if _, err := a.Call(t.Context(), "c", nil); !errors.Is(err, ErrGone) {
			t.Errorf("an unknown gateway: %v", err)
		}
		b.Close()
		if _, err := b.Call(t.Context(), "a", nil); !errors.Is(err, presence.ErrClosed) {
			t.Errorf("closed: %v", err)
		}
	})
}

func TestBulkBoundsIncompleteRequests(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		w := &world{}
		r := w.bulk(t, "r", reversed)
		full := noise(maxPart)
		for id := range uint64(3 * maxHeldBytes / maxPart) {
			h := header{id: id, parts: 2} // the second never comes
			r.onRequest(presence.Notice{From: "flooder", Payload: append(h.append(nil), full...)})
		}
		if r.heldBytes > maxHeldBytes || len(r.held) > maxHeld || len(r.order) > maxHeld {
			t.Errorf("%d bytes of %d requests are kept", r.heldBytes, len(r.held))
		}
		a := w.bulk(t, "a", reversed)
		if _, err := a.Call(t.Context(), "r", full); err != nil {
			t.Error(err)
		}
	})
}

func TestBusyBulkKeepsNothingOfDroppedRequests(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		w := &world{}
		leave := make(chan struct{})
		r := w.bulk(t, "r", func(context.Context, []byte) []byte { <-leave; return nil })
		ask := func(id uint64) {
			r.onRequest(presence.Notice{From: "a", Payload: append(header{id: id, parts: 1}.append(nil), 'x')})
		}
		for id := range uint64(maxServing) {
			ask(id)
		}
		for range 2 * maxHeld {
			ask(maxServing)
		}
		r.mu.Lock()
		if len(r.held) != maxServing || len(r.order) != maxServing || r.serving != maxServing || r.heldBytes != 0 {
			t.Errorf("%d held, %d in order, %d bytes, %d served", len(r.held), len(r.order), r.heldBytes, r.serving)
		}
		r.mu.Unlock()
		close(leave)
		synctest.Wait()
		ask(maxServing)
		synctest.Wait()
		r.mu.Lock()
		defer r.mu.Unlock()
		if h := r.held[requestKey{"a", maxServing}]; h == nil || !h.done {
			t.Error("the resent request was not served")
		}
	})
}

func FuzzHead(f *testing.F) {
	f.Add(header{id: 7, typ: typePart, part: 1, parts: 2}.append(nil))
	f.Add(header{id: 7, typ: typeUnknown}.append(nil))
	f.Fuzz(func(t *testing.T, b []byte) {
		h, part, ok := parseHeader(b)
		if !ok {
			return
		}
		if h.typ == typePart {
			var p parts
			p.add(h, part)
			if again := append(h.append(nil), part...); !bytes.Equal(again, b) {
				t.Fatalf("%x became %x", b, again)
			}
		}
	})
}
