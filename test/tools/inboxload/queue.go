package inboxload

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// payloadBytes is the size of a straggler's payload.
const payloadBytes = 4 << 10

// queue is the ledger of the numbered messages for one consumer.
type queue struct {
	site     *Site
	name, to string
	sender   *client.Client
	consumer role
	sent     int

	mu      sync.Mutex
	arrived []int
	nacks   map[int]int // by number
}

func (q *queue) payload(number int) string {
	head := fmt.Sprintf("%s %d ", q.name, number)
	return strings.Repeat(head, payloadBytes/len(head)+1)[:payloadBytes]
}

func (q *queue) send(count int) {
	ctx, sends := q.site.bounded(), make([]*client.Pending, count)
	for i := range sends {
		var err error
		sends[i], err = q.sender.SendAsync(ctx, q.to, []byte(q.payload(q.sent)), client.WithSubject(q.name+".key"))
		must(q.site.t, err)
		q.sent++
	}
	for _, pending := range sends {
		_, err := pending.Wait(ctx)
		must(q.site.t, err)
	}
}

// numberOf reports false for the message of another queue. The engines get those.
func (q *queue) numberOf(payload string) (number int, own bool) {
	_, err := fmt.Sscanf(payload, q.name+" %d ", &number)
	if err == nil && payload != q.payload(number) {
		q.site.t.Errorf("%s: message %d has changed", q.name, number)
	}
	return number, err == nil
}

func (q *queue) record(payload string, attempt int) {
	number, own := q.numberOf(payload)
	if !own {
		return
	}
	q.mu.Lock()
	defer q.mu.Unlock()
	q.arrived = append(q.arrived, number)
	if attempt != q.nacks[number]+1 {
		q.site.t.Errorf("%s: message %d arrived as attempt %d after %d nacks", q.name, number, attempt, q.nacks[number])
	}
}

func (q *queue) handle(_ context.Context, m *client.Message) error {
	q.record(string(m.Payload), m.Attempt)
	return nil
}

func (q *queue) connect() *client.Client {
	return q.site.connect(q.consumer, client.Options{Handler: q.handle})
}

func (q *queue) arrivals() []int {
	q.mu.Lock()
	defer q.mu.Unlock()
	return slices.Clone(q.arrived)
}

// await waits for all messages. Each must arrive once and, unless it is a retry, in order.
func (q *queue) await() {
	q.site.t.Helper()
	testwait.Succeeds(q.site.t, func() error {
		if got := q.arrivals(); len(got) < q.sent {
			return fmt.Errorf("%s: of %d messages, only these have arrived: %v", q.name, q.sent, got)
		}
		return nil
	})
	got := q.arrivals()
	if len(q.nacks) > 0 {
		slices.Sort(got)
	}
	for i, number := range got {
		if number != i {
			q.site.t.Fatalf("%s: the %d messages arrived as %v", q.name, q.sent, got)
		}
	}
}

// visit connects the consumer, sends it some messages, and disconnects it when it has read everything.
func (q *queue) visit(count int) {
	c := q.connect()
	q.send(count)
	q.await()
	must(q.site.t, c.Close(q.site.bounded()))
}

// fail leaves some messages as retries, and their consumer offline.
func (q *queue) fail(count int) {
	c := q.site.connect(q.consumer, client.Options{Handler: func(_ context.Context, m *client.Message) error {
		number, _ := q.numberOf(string(m.Payload))
		q.mu.Lock()
		defer q.mu.Unlock()
		q.nacks[number]++
		return client.RetryAfter(errors.New("the model is down"), 10*time.Second)
	}})
	q.send(count)
	testwait.Eventually(q.site.t, q.name+": each message has failed", func() bool {
		q.mu.Lock()
		defer q.mu.Unlock()
		return len(q.nacks) == count
	})
	must(q.site.t, c.Close(q.site.bounded()))
}
