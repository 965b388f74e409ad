//go:build release

package infra

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// load is steady traffic through the Go SDK: numbered messages, short calls, and one call that runs
// until the end. No send and no call may fail, and no handler may run twice.
type load struct {
	t        *testing.T
	stop     chan struct{}
	senders  sync.WaitGroup
	readers  sync.WaitGroup
	long     *client.Answer
	sent     atomic.Int64
	received atomic.Int64
	calls    atomic.Int64
	posts    atomic.Int64
	runs     atomic.Int64
}

// startLoad connects the sending clients to the first address, and the receiving ones to the last.
func (d *deployment) startLoad(addrs ...string) *load {
	t := d.t
	t.Helper()
	reversed := append([]string{addrs[len(addrs)-1]}, addrs[:len(addrs)-1]...)
	sender, caller := d.agent("sender", addrs...), d.agent("caller", addrs...)
	receiver, worker := d.agent("receiver", reversed...), d.agent("worker", reversed...)
	l := &load{t: t, stop: make(chan struct{})}
	ctx, cancel := context.WithCancel(context.Background())
	t.Cleanup(func() {
		cancel()
		l.senders.Wait()
		l.readers.Wait()
	})
	l.readers.Go(func() { l.receive(ctx, receiver) })
	l.readers.Go(func() { l.check(ctx, "serve", worker.Serve(ctx, l.answer, client.ServeConcurrency(4))) })
	var err error
	l.long, err = caller.Call(bounded(t), worker.Address(), "long")
	must(t, err)
	to, callee := receiver.Address(), worker.Address()
	l.repeat(ctx, "send", &l.sent, func(n string) error {
		_, err := sender.Send(ctx, to, []byte(n))
		return err
	})
	l.repeat(ctx, "call", &l.calls, func(n string) error {
		answer, err := caller.Call(ctx, callee, n)
		if err != nil {
			return err
		}
		text, err := answer.Text(ctx)
		if err == nil && text != n+n {
			err = fmt.Errorf("the answer is %q", text)
		}
		return err
	})
	l.advance()
	return l
}

// addHTTPCaller also calls the worker over plain HTTP, without any retry.
func (l *load) addHTTPCaller(addr, token string) {
	ctx := l.t.Context()
	l.repeat(ctx, "POST", &l.posts, func(n string) error {
		call := fmt.Sprintf(`{"to": "worker", "text": %q}`, n)
		request, err := http.NewRequestWithContext(ctx, http.MethodPost, "http://"+addr+"/v1/ws/"+workspace+"/calls?wait=60", strings.NewReader(call))
		if err != nil {
			return err
		}
		request.Header = http.Header{"Authorization": {"Bearer " + token}, "Content-Type": {"application/json"}}
		response, err := http.DefaultClient.Do(request)
		if err != nil {
			return err
		}
		defer response.Body.Close()
		body, err := io.ReadAll(response.Body)
		if response.StatusCode != http.StatusOK {
			return fmt.Errorf("%s: %s", response.Status, body)
		}
		return err
	})
	testwait.Eventually(l.t, "HTTP calls to reach both gateways", func() bool { return l.posts.Load() >= 10 })
}

func (l *load) check(ctx context.Context, what string, err error) {
	if err != nil && ctx.Err() == nil {
		l.t.Errorf("%s: %v", what, err)
	}
}

// repeat runs step with rising numbers, and counts its successes.
func (l *load) repeat(ctx context.Context, what string, count *atomic.Int64, step func(n string) error) {
	l.senders.Go(func() {
		pace := time.NewTicker(5 * time.Millisecond)
		defer pace.Stop()
		var slowest time.Duration
		for {
			select {
			case <-l.stop:
				l.t.Logf("the slowest %s took %v", what, slowest.Round(time.Millisecond))
				return
			case <-pace.C:
			}
			began := time.Now()
			n := strconv.FormatInt(count.Load()+1, 10)
			if err := step(n); err != nil {
				l.check(ctx, what+" "+n, err)
				return
			}
			count.Add(1)
			slowest = max(slowest, time.Since(began))
		}
	})
}

// receive checks that the numbers arrive in order. Delivery is at least once, so one may come again.
func (l *load) receive(ctx context.Context, c *client.Client) {
	for m := range c.Messages(ctx) {
		switch n, _ := strconv.ParseInt(string(m.Payload), 10, 64); {
		case n == l.received.Load()+1:
			l.received.Add(1)
		case n == 0 || n > l.received.Load():
			l.t.Errorf("received %q after %d", m.Payload, l.received.Load())
		}
		m.Ack()
	}
}

// answer writes the request twice. The long call waits in between.
func (l *load) answer(ctx context.Context, call *client.Call) error {
	l.runs.Add(1)
	if _, err := call.WriteString(call.Text); err != nil {
		return err
	}
	if call.Text == "long" {
		select {
		case <-l.stop:
		case <-ctx.Done():
			return context.Cause(ctx)
		}
	}
	_, err := call.WriteString(call.Text)
	return err
}

// advance waits until further messages and calls have got through.
func (l *load) advance() {
	l.t.Helper()
	received, calls := l.sent.Load()+50, l.calls.Load()+10
	testwait.Eventually(l.t, "messages and calls to get through", func() bool {
		if l.t.Failed() {
			l.t.FailNow()
		}
		return l.received.Load() >= received && l.calls.Load() >= calls
	})
}

// finish stops the traffic, and checks that all of it has arrived.
func (l *load) finish() {
	l.t.Helper()
	l.advance()
	close(l.stop)
	if text, err := l.long.Text(bounded(l.t)); err != nil || text != "longlong" {
		l.t.Errorf("the long call: %q, %v", text, err)
	}
	l.senders.Wait()
	testwait.Eventually(l.t, "the last message", func() bool { return l.received.Load() == l.sent.Load() })
	if runs, calls := l.runs.Load(), l.calls.Load()+l.posts.Load()+1; runs != calls {
		l.t.Errorf("%d runs of the handler for %d calls", runs, calls)
	}
	l.t.Logf("%d messages and %d calls", l.sent.Load(), l.calls.Load()+1)
}
