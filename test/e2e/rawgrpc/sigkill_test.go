//go:build release

package rawgrpc

import (
	"context"
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// stubborn sends numbered texts sequentially, each with its own message id. It retries each text
// after broken streams and retryable errors until it is stored.
type stubborn struct {
	tb   testing.TB
	addr string
	id   identity
	to   string
	name string

	stored, tries int
}

func (s *stubborn) run(ctx context.Context) (err error) {
	var w *wire
	defer func() {
		if w != nil {
			w.cut()
		}
	}()
	for ctx.Err() == nil {
		text := fmt.Sprintf("%s %d", s.name, s.stored+1)
		for {
			if w == nil {
				if w, err = s.dial(ctx); err != nil {
					return err
				}
				if w == nil {
					return nil // the run is over
				}
			}
			s.tries++
			done, err := s.try(w, text)
			if err != nil {
				return err
			}
			if done {
				break
			}
			if w.stream.Context().Err() != nil {
				w.cut()
				w = nil
			}
		}
		s.stored++
	}
	return nil
}

// try sends a text once. It returns only errors that are not retryable.
func (s *stubborn) try(w *wire, text string) (stored bool, err error) {
	m := chat(s.to, text)
	m.MessageId, m.RequestId = "id-"+text, w.request()
	if w.send(m) != nil {
		w.cancel()
		return false, nil //nolint:nilerr // the stream has ended; there will be another
	}
	receipt, refusal, err := w.answer(m.RequestId)
	switch {
	case err != nil:
		w.cancel()
		return false, nil //nolint:nilerr // as above
	case receipt.GetStatus() == aetherv1.SendReceipt_STATUS_STORED:
		return true, nil
	case !refusal.GetRetryable():
		return false, fmt.Errorf("%q: %v", text, refusal)
	}
	<-time.After(10 * time.Millisecond)
	return false, nil
}

// dial retries until a gateway accepts the connection. It returns nil if ctx ends first.
func (s *stubborn) dial(ctx context.Context) (*wire, error) {
	init, err := s.id.frame(s.tb, client(100))
	if err != nil {
		return nil, err
	}
	for ; ctx.Err() == nil; <-time.After(50 * time.Millisecond) {
		if w, err := tryOpen(s.addr); err == nil {
			if w.greet(init) == nil {
				return w, nil
			}
			w.cut()
		}
	}
	return nil, nil
}

// The gateway is killed under load, alone and together with the broker. Every message with a
// receipt is then delivered exactly once, although most were sent several times.
func TestReceiptsSurviveRandomKills(t *testing.T) {
	t.Parallel()
	seed := uint64(time.Now().UnixNano())
	t.Logf("the seed is %d", seed)
	dice := rand.New(rand.NewPCG(seed, 0))
	const ws = "kills"
	f := newFaults(t, testservices.Postgres(t).URL())

	to := agent(ws, "i", "r")
	var senders []*stubborn
	running, stop := context.WithCancel(context.Background())
	defer stop()
	var group errgroup.Group
	for name, id := range crowd(ws) {
		s := &stubborn{tb: t, addr: f.GRPC, id: id, to: to.name, name: name}
		senders = append(senders, s)
		group.Go(func() error { return s.run(running) })
	}
	for round, withBroker := range []bool{false, true} {
		// Let a ready gateway take some load.
		f.awaitReady(t, true)
		probe := connect(t, f.gateway, user(ws, fmt.Sprint("probe", round), ws))
		for i := range 50 + dice.IntN(100) {
			probe.stored("ga::"+ws, fmt.Sprint(i))
		}
		if withBroker {
			f.broker.Kill()
		}
		f.Kill()
		if withBroker {
			f.broker.Start()
		}
		check(t, f.Start())
	}
	f.awaitReady(t, true)
	stop()
	check(t, group.Wait())

	last := connect(t, f.gateway, user(ws, "last", ws))
	last.insist(chat(to.name, "last"))
	reader := take(connect(t, f.gateway, to, client(1000)))
	if !testwait.Within(patience, func() bool { return reader.has("last") }) {
		t.Fatalf("the last message does not come; the stream: %v", reader.ended())
	}
	reader.once(t)
	onDisk := func(who string, n int) bool {
		held, err := f.broker.Holds(fmt.Sprintf("id-%s %d", who, n))
		check(t, err)
		return held
	}
	next, tries, stored := map[string]int{}, 0, 0
	for _, text := range reader.all() {
		if text == "last" {
			continue
		}
		who, n, err := parseNumbered(text)
		check(t, err)
		if n != next[who]+1 {
			t.Errorf("%q came after %s %d; the broker has the next one: %t", text, who, next[who], onDisk(who, next[who]+1))
		}
		next[who] = n
	}
	for _, s := range senders {
		if !onDisk(s.name, 1) {
			t.Errorf("the broker's files lack the first message of %s", s.name)
		}
		if next[s.name] < s.stored {
			t.Errorf("%s has %d receipts, %d messages can be read; the broker has the next one: %t", s.name, s.stored, next[s.name], onDisk(s.name, next[s.name]+1))
		}
		tries, stored = tries+s.tries, stored+s.stored
	}
	t.Logf("%d messages stored by %d sends", stored, tries)
}
