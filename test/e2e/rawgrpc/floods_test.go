//go:build integration

package rawgrpc

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"testing"

	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// On two gateways, one agent floods an address while ten other senders send a little. A slow reader
// with fair queuing gets all messages of the ten, with the same byte count for each. Gap notices
// report the exact number of flood messages dropped.
func testFloods(t *testing.T, d *two) {
	ws := workspace(t)
	t.Run("ga", func(t *testing.T) {
		f := &flooding{
			reader: narrow(t, d.b, agent(ws, "i", "reader"), auto, fairly("ga")), topic: "ga::" + ws,
			message: func(text string) *aetherv1.SendMessage { return chat("ga::"+ws, text) },
			text:    func(m *aetherv1.IncomingMessage) string { return string(m.GetPayload()) },
		}
		f.run(t, d, agent(ws, "g", "noisy"), func(i int) identity { return user(fmt.Sprint(ws, i), "w", ws) }) // whom the flood does not reach
	})
	t.Run("metric", func(t *testing.T) {
		f := &flooding{
			reader: narrow(t, d.b, metricsBridge(ws), auto), topic: "metric::receiver0",
			message: func(text string) *aetherv1.SendMessage {
				return metric("metric::"+ws, &aetherv1.Metric{TraceId: text, Entries: []*aetherv1.MetricEntry{{Name: "n", Qty: 1}}})
			},
			text: func(m *aetherv1.IncomingMessage) string {
				var content aetherv1.Metric
				check(t, proto.Unmarshal(m.GetPayload(), &content))
				return content.GetTraceId()
			},
		}
		f.run(t, d, agent(ws, "m", "noisy"), func(i int) identity { return agent(ws, "m", fmt.Sprint("quiet", i)) })
	})
}

// flooding holds the reader of a flooded address, the functions for its messages, and its counts.
type flooding struct {
	reader  *peer
	topic   string
	message func(text string) *aetherv1.SendMessage
	text    func(*aetherv1.IncomingMessage) string

	bytes   map[string]int // by sender, except the flooding one
	came    int            // flood messages received
	dropped uint64         // total of the gap notices
}

const (
	floodRounds = 4
	// One round of the flood fits in a reader's queue, so it can evict only messages older than the
	// quiet senders' messages of that round.
	floodEach, floodSize = 200, 4000
	floodOthers          = 10
)

func (f *flooding) run(t *testing.T, d *two, loud identity, quiet func(int) identity) {
	noisy := connect(t, d.a, loud)
	others := make([]*peer, floodOthers)
	f.bytes = map[string]int{}
	for i := range others {
		g := d.a
		if i%2 == 1 {
			g = d.b
		}
		others[i] = connect(t, g, quiet(i))
	}
	flood := strings.Repeat("x", floodSize)
	for round := range floodRounds {
		var all sync.WaitGroup
		all.Go(func() { noisy.pours(f.message, floodEach, flood) })
		for i, p := range others { // half of them send one message, half send two
			all.Go(func() { p.pours(f.message, 1+i%2, strings.Repeat("q", 1000/(1+i%2))) })
		}
		all.Wait()
		for len(f.bytes) < floodOthers || f.least() < (round+1)*1000 {
			f.read(t, noisy.name())
		}
	}
	for f.came+int(f.dropped) < floodRounds*floodEach {
		f.read(t, noisy.name())
	}
	if f.dropped == 0 || f.came+int(f.dropped) != floodRounds*floodEach {
		t.Errorf("%d came of the flood, %d were told to be lost, of %d", f.came, f.dropped, floodRounds*floodEach)
	}
	var sum, squares float64
	for from, n := range f.bytes {
		if n != floodRounds*1000 {
			t.Errorf("%d bytes came of %s, want %d", n, from, floodRounds*1000)
		}
		sum += float64(n)
		squares += float64(n) * float64(n)
	}
	if jain := sum * sum / (floodOthers * squares); jain < 0.99 {
		t.Errorf("Jain index %.4f", jain)
	}
	f.reader.leaves()
}

// least returns the smallest byte count of any quiet sender.
func (f *flooding) least() int {
	least := floodRounds * floodSize
	for _, n := range f.bytes {
		least = min(least, n)
	}
	return least
}

// read reads a message or a gap.
func (f *flooding) read(t *testing.T, noisy string) {
	t.Helper()
	frame, err := f.reader.await(func(m *down) bool { return m.GetMsg() != nil || m.GetGap() != nil })
	check(t, err)
	if gap := frame.GetGap(); gap != nil {
		if gap.GetReason() != aetherv1.HistoryGap_REASON_LAGGED || gap.GetTopic() != f.topic || gap.GetDropped() == 0 || gap.GetDroppedBytes() < gap.GetDropped()*floodSize {
			t.Errorf("the gap is %v", gap)
		}
		f.dropped += gap.GetDropped()
		return
	}
	m := frame.GetMsg()
	if from := m.GetSourceTopic(); from != noisy {
		f.bytes[from] += len(f.text(m))
		return
	}
	f.came++
}

// pours sends a text n times, pipelined, and waits until all are stored.
func (p *peer) pours(message func(string) *aetherv1.SendMessage, n int, text string) {
	p.tb.Helper()
	requests := make([]string, n)
	for i := range requests {
		m := message(text)
		m.RequestId = p.request()
		requests[i] = m.GetRequestId()
		if err := p.send(m); err != nil {
			p.tb.Errorf("%s sends: %v", p.name(), err)
			return
		}
	}
	for _, request := range requests {
		if r, refusal, err := p.answer(request); err != nil || refusal != nil || r.GetStatus() != aetherv1.SendReceipt_STATUS_STORED {
			p.tb.Errorf("%s sends: %v, %v, %v", p.name(), r, refusal, err)
			return
		}
	}
}

// narrow connects a peer whose transport buffers at most 64 KiB of unread data.
func narrow(t *testing.T, g *gateway, id identity, options ...option) *peer {
	t.Helper()
	conn, err := grpc.NewClient("passthrough:///"+g.GRPC, grpc.WithTransportCredentials(insecure.NewCredentials()),
		grpc.WithInitialWindowSize(1<<16), grpc.WithInitialConnWindowSize(1<<16))
	check(t, err)
	ctx, cancel := context.WithCancel(context.Background())
	w := &wire{conn: conn, cancel: cancel}
	t.Cleanup(w.cut)
	w.stream, err = aetherv1.NewAetherGatewayClient(conn).Connect(ctx)
	check(t, err)
	init, err := id.frame(t, options...)
	check(t, err)
	check(t, w.greet(init))
	return newPeer(t, w, id)
}
