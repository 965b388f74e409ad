//go:build integration

package conformance

import "strings"

// These functions return the actions of a script; see Frame.Scripted.

func write(text string) Frame { return Frame{Op: "write", Text: text} }
func hold(label string) Frame { return Frame{Op: "hold", Text: label} }

// step returns its name and a space, after it has performed the actions.
func step(name string, actions ...Frame) Frame {
	return Frame{Op: "step", Name: name, Text: name + " ", Script: actions}
}

// The kinds of calls that a handler makes.
const (
	child    = ""
	relayed  = "relay"
	detached = "detached"
	plain    = "plain"
)

// subcall calls a scripted handler from a script.
func subcall(kind, to string, actions ...Frame) Frame {
	return Frame{Op: "call", Kind: kind, To: to, Text: script(actions...)}
}

func script(actions ...Frame) string { return encode(append([]Frame{}, actions...)) }

// start calls a scripted handler.
func (p *peer) start(to string, actions ...Frame) Frame {
	p.t.Helper()
	return p.do("call", Frame{To: to, Text: script(actions...)})
}

// scripted connects a client that serves scripts with a resumable handler.
func (w *world) scripted(options Frame) *peer {
	w.Helper()
	return w.connect(options).serveScripts()
}

func (p *peer) serveScripts() *peer {
	p.t.Helper()
	p.do("serve", Frame{Concurrency: 16, Scripted: true, Resumable: true})
	return p
}

// beginDrain closes a worker whose slots are all taken, and waits until its gateway knows that.
func (p *peer) beginDrain(caller *peer, to string) <-chan Frame {
	p.t.Helper()
	probe, closed := caller.start(to), p.submit("close", Frame{})
	caller.wantQueued(probe, "serves no calls")
	caller.do("cancelCall", probe)
	return closed
}

// held waits for the next hold, which must have that label.
func (p *peer) held(label string) Frame {
	p.t.Helper()
	event := p.next("hold")
	equal(p.t, "the next hold", event.Text, label)
	return event
}

// heldAll waits for a number of holds, and returns them by label.
func (p *peer) heldAll(n int) map[string]Frame {
	p.t.Helper()
	holds := map[string]Frame{}
	for range n {
		event := p.next("hold")
		holds[event.Text] = event
	}
	return holds
}

// effects lists the steps whose functions the clients have begun.
func effects(workers ...*peer) string {
	var names []string
	for _, p := range workers {
		for _, e := range p.all("effect") {
			names = append(names, e.Name)
		}
	}
	return strings.Join(names, " ")
}

// resets counts the reset events that the client has read.
func (p *peer) resets() (n int) {
	for _, e := range p.all("output") {
		if e.Kind == "reset" {
			n++
		}
	}
	return n
}

// awaitOutput waits until the client has read a text.
func (p *peer) awaitOutput(part string) {
	p.t.Helper()
	waits.Await(p.t, "the output "+part, func() bool { return strings.Contains(p.text(), part) })
}
