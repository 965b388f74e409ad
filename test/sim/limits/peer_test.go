//go:build integration

package limits

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"github.com/aether-gateway/gateway/client"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
	"github.com/aether-gateway/gateway/test/sim/world"
)

type (
	up   = aetherv1.UpstreamMessage
	down = aetherv1.DownstreamMessage
)

// inbox collects values from other goroutines.
type inbox[T any] struct {
	mu    sync.Mutex
	items []T
}

func (b *inbox[T]) add(item T) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.items = append(b.items, item)
}

func (b *inbox[T]) all() []T {
	b.mu.Lock()
	defer b.mu.Unlock()
	return slices.Clone(b.items)
}

// has returns the condition that the inbox holds at least n values.
func (b *inbox[T]) has(n int) func() bool { return func() bool { return len(b.all()) >= n } }

// peer is a client without an SDK, which would hide the gateway's answers by retrying.
type peer struct {
	*world.Host
	t        *testing.T
	address  string
	session  string
	resumed  bool
	ticket   []byte // the recovery ticket of the ConnectionAck
	stream   grpc.BidiStreamingClient[up, down]
	cancel   context.CancelFunc // of the stream only
	requests int
	frames   inbox[*down]
	end      inbox[error]
}

// option changes an init frame.
type option func(*aetherv1.InitConnection)

func withToken(token string) option {
	return func(i *aetherv1.InitConnection) { i.Credentials = map[string]string{"bearer_token": token} }
}

func resuming(p *peer) option {
	return func(i *aetherv1.InitConnection) { i.ResumeSessionId = p.session }
}

func autoMode(i *aetherv1.InitConnection) { i.Delivery = nil }

func agent(specifier string) client.Identity { return client.Agent(world.Workspace, "a", specifier) }

// open opens a stream and sends nothing.
func open(t *testing.T, w *world.World, g *world.Gateway, options ...grpc.DialOption) (*peer, error) {
	p := &peer{Host: w.Host("peer"), t: t}
	var ctx context.Context
	ctx, p.cancel = context.WithCancel(p.Context())
	var err error
	p.stream, err = aetherv1.NewAetherGatewayClient(p.Dial(g, "", options...)).Connect(ctx)
	return p, err
}

// dial starts a session of an agent or a user. The peer reads nothing until listen is called.
func dial(t *testing.T, w *world.World, g *world.Gateway, id client.Identity, options ...option) (*peer, error) {
	p, err := open(t, w, g)
	if err == nil {
		err = p.greet(w, id, options...)
	}
	if err != nil {
		p.Crash()
	}
	return p, err
}

func (p *peer) greet(w *world.World, id client.Identity, options ...option) error {
	part := strings.Split(id.String(), "::")
	init := gatewaytest.UserInit(part[1], part[2])
	switch part[0] {
	case "ag":
		init = gatewaytest.AgentInit(part[1], part[2], part[3])
	case "ta":
		init.Identity = &aetherv1.InitConnection_Task{Task: &aetherv1.TaskIdentity{Workspace: part[1], Implementation: part[2]}}
	}
	withToken(w.Token(world.ClaimsOf(id)))(init)
	for _, change := range options {
		change(init)
	}
	p.write(&up{Payload: &aetherv1.UpstreamMessage_Init{Init: init}})
	first, err := p.stream.Recv()
	ack := first.GetConnectionAck()
	p.address, p.session, p.resumed = id.Address(), ack.GetSessionId(), ack.GetResumed()
	p.ticket = ack.GetRecoveryTicket()
	return err
}

// connect starts a session that reads all frames.
func connect(t *testing.T, w *world.World, g *world.Gateway, id client.Identity, options ...option) *peer {
	t.Helper()
	p, err := dial(t, w, g, id, options...)
	check(t, err)
	go p.listen()
	return p
}

// connects returns the condition that an attempt to connect ends with a code.
func connects(t *testing.T, w *world.World, g *world.Gateway, want codes.Code, id client.Identity, options ...option) func() bool {
	return func() bool {
		p, err := dial(t, w, g, id, options...)
		p.Crash()
		return status.Code(err) == want
	}
}

func (p *peer) listen() {
	for {
		frame, err := p.stream.Recv()
		if err != nil {
			p.end.add(err)
			return
		}
		p.frames.add(frame)
	}
}

// write ignores a failure, because the next read reports it.
func (p *peer) write(frame *up) { _ = p.stream.Send(frame) }

// endedWith returns the condition that the stream has ended. Another code fails the test.
func (p *peer) endedWith(want codes.Code) func() bool {
	return func() bool {
		ends := p.end.all()
		if len(ends) > 0 && status.Code(ends[0]) != want {
			p.t.Fatalf("the stream of %s ended with %v, want %v", p.address, ends[0], want)
		}
		return len(ends) > 0
	}
}

func (p *peer) wantOpen() {
	p.t.Helper()
	if ends := p.end.all(); len(ends) > 0 {
		p.t.Fatalf("the stream of %s ended with %v", p.address, ends[0])
	}
}

// got returns the condition that a matching frame has arrived.
func (p *peer) got(match func(*down) bool) func() bool {
	return func() bool { return slices.ContainsFunc(p.frames.all(), match) }
}

// texts returns the payloads of the messages that have arrived.
func (p *peer) texts() (texts []string) {
	for _, frame := range p.frames.all() {
		if m := frame.GetMsg(); m != nil {
			texts = append(texts, string(m.GetPayload()))
		}
	}
	return texts
}

// received returns the condition that exactly these messages have arrived.
func (p *peer) received(texts ...string) func() bool {
	return func() bool { return slices.Equal(p.texts(), texts) }
}

// post sends a message. answer returns its receipt or error, and nil until that arrives.
func (p *peer) post(m *aetherv1.SendMessage) (answer func() *down) {
	p.requests++
	id := fmt.Sprint("request-", p.requests)
	m.RequestId = id
	p.write(&up{Payload: &aetherv1.UpstreamMessage_Send{Send: m}})
	return func() *down {
		for _, frame := range p.frames.all() {
			if frame.GetReceipt().GetRequestId()+frame.GetError().GetRequestId() == id {
				return frame
			}
		}
		return nil
	}
}

func message(to, text string) *aetherv1.SendMessage {
	return &aetherv1.SendMessage{TargetTopic: to, Payload: []byte(text)}
}

// ask sends a message and returns its answer.
func (p *peer) ask(m *aetherv1.SendMessage) *down {
	p.t.Helper()
	answer := p.post(m)
	for began := time.Now(); answer() == nil; time.Sleep(step / 4) {
		if time.Since(began) >= answerLimit {
			p.t.Fatalf("a send of %s has no answer after %v", p.address, answerLimit)
		}
	}
	return answer()
}

// try sends a message, and returns the code of its error, or "" for a receipt.
func (p *peer) try(to, text string) (code string) {
	p.t.Helper()
	return p.ask(message(to, text)).GetError().GetCode()
}

func (p *peer) store(to string, texts ...string) {
	p.t.Helper()
	for _, text := range texts {
		if code := p.try(to, text); code != "" {
			p.t.Fatalf("a send to %s failed with %s", to, code)
		}
	}
}

// sends returns the condition that a send ends with a code, or with a receipt for "".
func (p *peer) sends(to, want string) func() bool {
	return func() bool { return p.try(to, "probe") == want }
}

// notices returns an OnNotice function of the SDK that collects the notices of one type.
func notices[N client.Notice](into *inbox[N]) func(client.Notice) {
	return func(n client.Notice) {
		if n, ok := n.(N); ok {
			into.add(n)
		}
	}
}
