//go:build integration

package conformance

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/testutil/faultproxy"
)

// world is a workspace that one test has to itself.
type world struct {
	*testing.T
	deployment *deployment
	drivers    map[string]*driver
	driver     *driver // of the SDK under test
	ws         string
	connects   int
	producer   *peer
}

var names atomic.Int32

func newWorld(t *testing.T, d *deployment, drivers map[string]*driver, sdk string) *world {
	return &world{T: t, deployment: d, drivers: drivers, driver: drivers[sdk], ws: fmt.Sprint("w", names.Add(1))}
}

// These methods return the options of a client, for connect.

func (w *world) agent(name string) Frame { return Frame{Identity: "ag::" + w.ws + "::agent::" + name} }
func (w *world) worker() Frame           { return Frame{Identity: "ta::" + w.ws + "::worker"} }
func (w *world) user(name, window string) Frame {
	return Frame{Identity: "us::" + w.ws + "-" + name + "::" + window, Workspace: w.ws}
}

// pool is the address of the pool that a worker joins.
func (w *world) pool() string { return "tb::" + w.ws + "::worker" }

// connect connects a client of the SDK under test. Successive clients start at alternating gateways.
func (w *world) connect(options Frame) *peer {
	w.Helper()
	w.connects++
	return w.connectAt(w.driver, w.connects%2, options)
}

// produce sends messages that a scenario about receiving needs. The Go SDK does that at the least cost.
func (w *world) produce(to string, texts ...string) {
	w.Helper()
	if w.producer == nil {
		w.producer = w.connectAt(w.drivers[golang], 0, w.agent("producer"))
	}
	w.producer.do("sendAll", Frame{To: to, Texts: texts})
}

// connectAt connects a client that starts at gateway 0 or 1, and fails over to the other.
func (w *world) connectAt(d *driver, first int, options Frame) *peer {
	w.Helper()
	p := w.newPeer(d, first, &options)
	var result Frame
	// The gateway may not yet have noticed the end of the identity's last session.
	waits.Await(w.T, "the identity", func() bool {
		result = p.wait(p.submit("connect", options))
		return result.Code != "CLIENT_DUPLICATE_IDENTITY"
	})
	p.connected(result)
	return p
}

// newPeer adds the addresses and a credential to the options of a new client.
func (w *world) newPeer(d *driver, first int, options *Frame) *peer {
	p := &peer{
		t: w.T, driver: d, name: fmt.Sprint("c", names.Add(1)),
		events: map[string][]Frame{}, taken: map[string]int{}, changed: make(chan struct{}, 1),
	}
	for i := range p.proxies {
		index := (first + i) % 2
		g := w.deployment.gateways[index%len(w.deployment.gateways)]
		if d.program.sdk == typescript {
			p.proxies[index] = faultproxy.New(w.T, g.HTTP)
			options.URLs = append(options.URLs, "http://"+p.proxies[index].Addr())
		} else {
			p.proxies[index] = faultproxy.New(w.T, g.GRPC)
			options.Addrs = append(options.Addrs, p.proxies[index].Addr())
		}
	}
	if options.TaskToken == "" && !options.TokenSource {
		options.Token = w.deployment.token(w.T, options.Identity, w.ws, time.Now().Add(time.Hour), options.Roles...)
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	d.peers[p.name] = p
	return p
}

// peer is a client in a driver. It reaches each gateway through a proxy of its own.
type peer struct {
	t       *testing.T
	driver  *driver
	name    string
	address string
	proxies [2]*faultproxy.Proxy // by gateway
	taken   map[string]int       // how many events of each kind next has returned

	changed chan struct{}
	mu      sync.Mutex
	events  map[string][]Frame // by kind
}

// connected takes the result of "connect".
func (p *peer) connected(result Frame) {
	p.t.Helper()
	p.address = p.check("connect", result).Source
	p.t.Cleanup(func() {
		if p.t.Failed() {
			p.logEvents()
		}
		if !p.driver.Ended() {
			p.do("abort", Frame{})
		}
	})
}

func (p *peer) submit(op string, f Frame) <-chan Frame {
	f.Op, f.Client = op, p.name
	return p.driver.submit(f)
}

func (p *peer) wait(result <-chan Frame) Frame {
	p.t.Helper()
	for wait := waits.Begin(); !wait.Expired(); {
		select {
		case f := <-result:
			return f
		case <-p.driver.Done():
			p.t.Fatalf("the %s driver has exited: %v", p.driver.program.sdk, p.driver.Wait())
		case <-wait.Tick():
		}
	}
	p.t.Fatal("timed out waiting for the result of a command")
	panic("unreachable")
}

func (p *peer) check(op string, result Frame) Frame {
	p.t.Helper()
	if result.Code != "" {
		p.t.Fatalf("%s: %s: %.2000s", op, result.Code, result.Reason)
	}
	return result
}

// do runs a command that must succeed.
func (p *peer) do(op string, f Frame) Frame {
	p.t.Helper()
	return p.check(op, p.wait(p.submit(op, f)))
}

// want runs a command and compares its whole result.
func (p *peer) want(op string, f, result Frame) {
	p.t.Helper()
	equal(p.t, op+" "+show(f), p.do(op, f), result)
}

// reject runs a command that must fail with a code.
func (p *peer) reject(op string, f Frame, code string) {
	p.t.Helper()
	if result := p.wait(p.submit(op, f)); result.Code != code {
		p.t.Errorf("%s %s: got %s, want %s", op, show(f), show(result), code)
	}
}

// finish lets a handler return.
func (p *peer) finish(run Frame) {
	p.t.Helper()
	p.do("finish", Frame{Handle: run.Handle})
}

func (p *peer) record(f Frame) {
	kind := f.Event
	f.Event, f.Client = "", ""
	p.mu.Lock()
	p.events[kind] = append(p.events[kind], f)
	p.mu.Unlock()
	select {
	case p.changed <- struct{}{}:
	default:
	}
}

// all returns the events of a kind so far.
func (p *peer) all(kind string) []Frame {
	p.mu.Lock()
	defer p.mu.Unlock()
	return slices.Clip(p.events[kind])
}

// logEvents shows how far a client has come, to explain a failure.
func (p *peer) logEvents() {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, kind := range slices.Sorted(maps.Keys(p.events)) {
		events := p.events[kind]
		p.t.Logf("%s (%s) had %d events %q; the last are %s", p.address, p.driver.program.sdk, len(events), kind, show(events[max(0, len(events)-2):]))
	}
}

// next waits for the first event of a kind that it has not yet returned.
func (p *peer) next(kind string) Frame {
	p.t.Helper()
	for wait := waits.Begin(); ; {
		if events := p.all(kind); len(events) > p.taken[kind] {
			p.taken[kind]++
			return events[p.taken[kind]-1]
		}
		if wait.Expired() {
			p.t.Fatalf("%s timed out waiting for %s event %d", p.address, kind, p.taken[kind]+1)
		}
		select {
		case <-p.changed:
		case <-p.driver.Done():
			p.t.Fatalf("the %s driver has exited: %v", p.driver.program.sdk, p.driver.Wait())
		case <-wait.Tick():
		}
	}
}

// wantMessages compares the next messages, which must be first attempts.
func (p *peer) wantMessages(texts ...string) {
	p.t.Helper()
	for _, text := range texts {
		if m := p.next("message"); m.Text != text || m.Attempt != 1 {
			p.t.Fatalf("%s received %s, want attempt 1 of %q", p.address, show(m), text)
		}
	}
}

func (p *peer) wantUnbrokenSession() {
	p.t.Helper()
	if n := len(p.all("disconnected")); n > 0 {
		p.t.Errorf("%s lost %d sessions", p.address, n)
	}
}

// cut resets the connections, and rejects new ones.
func (p *peer) cut() {
	for _, proxy := range p.proxies {
		proxy.Refuse(true) // before any cut, or the client could fail over
	}
	for _, proxy := range p.proxies {
		proxy.Cut()
		proxy.HoldDown(false)
	}
}

// offline cuts the connections, and waits until the client has noticed.
func (p *peer) offline() {
	p.t.Helper()
	p.taken["disconnected"] = len(p.all("disconnected"))
	p.cut()
	p.next("disconnected")
}

// online accepts connections again, and waits until the client has resumed its session.
func (p *peer) online() {
	p.t.Helper()
	for _, proxy := range p.proxies {
		proxy.Refuse(false)
	}
	p.next("resumed")
}

func (p *peer) reconnect() {
	p.t.Helper()
	p.offline()
	p.online()
}

// loseResponses keeps the gateways' frames from the client until it goes offline.
func (p *peer) loseResponses() {
	for _, proxy := range p.proxies {
		proxy.HoldDown(true)
	}
}

// crash ends the client as the death of its process would: the gateway sees only a reset.
func (p *peer) crash() {
	p.t.Helper()
	p.offline()
	p.do("abort", Frame{})
}

func encode(v any) string {
	text, _ := json.Marshal(v) // frames and strings always encode
	return string(text)
}

func show(v any) string { return fmt.Sprintf("%.400s", encode(v)) }

// equal compares as JSON, in which an empty list or map is missing.
func equal[T any](t *testing.T, what string, got, want T) {
	t.Helper()
	if encode(got) != encode(want) {
		t.Fatalf("%s:\n got %s\nwant %s", what, show(got), show(want))
	}
}

func numbered(prefix string, n int) []string {
	texts := make([]string, n)
	for i := range texts {
		texts[i] = fmt.Sprint(prefix, i, " ")
	}
	return texts
}
