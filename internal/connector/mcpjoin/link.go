package mcpjoin

import (
	"bufio"
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"io"
	"log/slog"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/internal/base/fifo"
	"github.com/aether-gateway/gateway/internal/wire/httpcall"
)

const (
	// maxControl bounds the short messages that wait for a server that does not read. More are dropped.
	maxControl = 1024
	// maxTasks bounds the server's tasks whose owner a link remembers.
	maxTasks = 10_000
	// lingerTime is how long a cancelled call may still cause messages, which must not reach another caller.
	lingerTime = 5 * time.Second
)

var errGone = failure(httpcall.Errorf(httpcall.Reset, "the server did not answer: its connection has ended"))

// link is the connector's session with a server that has one stream for all messages. It gives each
// call an id and a progress token of its own, and keeps the order of the server's messages.
type link struct {
	name  string // makes the ids of the server's requests unique among links
	owner string // the only caller, or empty if callers share the link
	hub   *hub
	hold  func() (release func()) // keeps the server running

	requests chan outgoing
	control  chan []byte
	done     chan struct{} // closed when the server's output has ended

	// modern and about, the result of the handshake, are set before the first call of a host.
	modern bool
	about  object

	comparing sync.Once
	toolEnded chan struct{} // holds one signal for any number of tools

	mu        sync.Mutex
	last      uint64
	calls     map[string]*call
	lingering map[string]time.Time     // by owner
	tasks     fifo.Map[string, string] // the owner of each task
	prepared  map[string]bool          // the settings that the server has got
	schemas   map[string]object        // the tools' input schemas; nil until they are read
	changed   map[string]bool          // the lists that differ from those of a new process
}

// call is an open request to the server.
type call struct {
	*inbox
	number uint64
	id     json.RawMessage
	token  json.RawMessage // the host's progress token
}

// outgoing is a message to the server. It holds its spools, so that a host that hangs up leaves no half line.
type outgoing struct {
	line    []byte
	long    *spools
	release func()
}

// newLink begins to read a server's output, and to write its input, until the output ends.
func newLink(input io.Writer, output io.Reader, owner string, h *hub, log *slog.Logger) *link {
	l := &link{
		name: rand.Text(), owner: owner, hub: h, requests: make(chan outgoing), control: make(chan []byte, maxControl), done: make(chan struct{}),
		calls: map[string]*call{}, lingering: map[string]time.Time{}, tasks: fifo.New[string, string](maxTasks),
		prepared: map[string]bool{}, changed: map[string]bool{}, toolEnded: make(chan struct{}, 1),
	}
	go l.read(&messageReader{lines: bufio.NewReader(output), limit: maxMessage, log: log})
	go func() {
		for {
			select { // no write reports its failure: the output of a server that has gone ends too
			case line := <-l.control:
				_, _ = input.Write(line)
			case m := <-l.requests:
				if p, ok := input.(*poster); ok {
					_ = p.post(m.line, m.long)
				} else {
					whole, _ := m.long.restore(m.line)
					_, _ = io.Copy(input, whole)
				}
				m.release()
			case <-l.done:
				return
			}
		}
	}()
	return l
}

func (l *link) read(messages *messageReader) {
	for {
		line, err := messages.next()
		m := message{long: messages.long}
		if len(line) > 0 && json.Unmarshal(line, &m) == nil {
			l.route(m, len(line))
		} else if m.long.close(); len(line) > 0 && m.Method == "" {
			l.route(message{ID: m.ID, Error: failure(httpcall.Errorf(httpcall.Reset, "the server's result is not an object"))}, 0)
		}
		if err != nil {
			break
		}
	}
	close(l.done)
	l.mu.Lock()
	defer l.mu.Unlock()
	for method := range l.changed {
		l.hub.broadcast(l, l.owner, message{Method: method}, 0)
	}
}

// tell sends a notification or a response without waiting.
func (l *link) tell(m message) {
	select {
	case l.control <- m.line():
	default:
	}
}

// send sends a message after all that were sent before it.
func (l *link) send(ctx context.Context, m message) error {
	long := spoolsOf(ctx)
	release := long.hold()
	select {
	case l.requests <- outgoing{m.line(), long, release}:
		return nil
	case <-l.done:
		release()
		return errGone
	case <-ctx.Done():
		release()
		return context.Cause(ctx)
	}
}

// open sends a request for a host. The call must be closed.
func (l *link) open(ctx context.Context, h host, method string, params object) (*call, error) {
	meta := params.child("_meta")
	c := &call{inbox: newInbox(h), token: meta["progressToken"]}
	l.mu.Lock()
	l.last++
	c.number, c.id = l.last, strconv.AppendUint(nil, l.last, 10)
	l.calls[string(c.id)] = c
	l.mu.Unlock()
	if c.token != nil {
		params = params.with("_meta", meta.with("progressToken", c.id))
	}
	if err := l.send(ctx, message{ID: c.id, Method: method, Params: params}); err != nil {
		l.forget(c)
		return nil, err
	}
	return c, nil
}

// forget reports whether the call was still open.
func (l *link) forget(c *call) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	_, open := l.calls[string(c.id)]
	delete(l.calls, string(c.id))
	if open && c.host.owner != "" {
		l.lingering[c.host.owner] = time.Now().Add(lingerTime)
	}
	l.expire()
	return open
}

// expire forgets the cancelled calls that are silent by now. The lock is held.
func (l *link) expire() {
	for owner, until := range l.lingering {
		if time.Now().After(until) {
			delete(l.lingering, owner)
		}
	}
}

// close cancels a call that has no response yet.
func (l *link) close(c *call) {
	if l.forget(c) {
		l.tell(message{Method: methodCancelled, Params: object{"requestId": c.id}})
	}
	c.refuseRest()
}

// ask makes a request of the connector's own.
func (l *link) ask(ctx context.Context, method string, params object) (object, error) {
	c, err := l.open(ctx, host{}, method, params)
	if err != nil {
		return nil, err
	}
	defer l.forget(c)
	d, err := c.take(ctx, l.done)
	switch d.long.close(); {
	case err != nil:
		return nil, err
	case d.Error != nil:
		return nil, d.Error
	case d.long != nil:
		return nil, errors.New("the response is too large")
	case d.Result == nil:
		return nil, errors.New("the response has no result")
	}
	return d.Result, nil
}

// route passes a message of the server to the host that it concerns. It does not block.
func (l *link) route(m message, size int) {
	l.mu.Lock()
	defer l.mu.Unlock()
	switch {
	case m.Method == "":
		if c := l.calls[string(m.ID)]; c != nil {
			delete(l.calls, string(m.ID))
			for _, task := range []string{m.Result.child("task").text("taskId"), m.Result.text("taskId")} {
				if _, known := l.tasks.Get(task); task != "" && !known {
					l.tasks.Put(task, c.host.owner)
				}
			}
			c.put(l, m, 0)
		} else {
			m.long.close()
		}
	case m.Method == "ping" && m.ID != nil:
		l.tell(message{ID: m.ID, Result: object{}})
	case m.Method == "notifications/progress":
		if c := l.calls[strings.Trim(string(m.Params["progressToken"]), `"`)]; c != nil && c.token != nil {
			m.Params["progressToken"] = c.token
			c.put(l, m, size)
		}
	case m.Method == "notifications/subscriptions/acknowledged":
	case m.Method == methodUpdated:
		l.hub.broadcast(l, l.owner, m, size)
	case listChanges[m.Method] != "":
		l.listChanged(m, size)
	case m.Method == methodCancelled:
		l.hub.withdraw(l, m)
	default:
		if to, why := l.addressee(m); to == nil || !to.put(l, m, size) {
			l.refuse(m, why)
		}
	}
}

// refuse answers a request of the server that no host gets.
func (l *link) refuse(m message, why string) {
	if m.ID != nil && m.Method != "" {
		l.tell(message{ID: m.ID, Error: errorf(codeNoMethod, "%s: %s", m.Method, why)})
	}
}

// addressee returns who gets a request or a notification that names no call, and the reason to give
// if that fails. In a shared link, all open calls must be one caller's. The lock is held.
func (l *link) addressee(m message) (to *inbox, why string) {
	owner := l.owner
	task := m.Params.child("_meta").child(metaTask).text("taskId") + m.Params.text("taskId")
	if known, ok := l.tasks.Get(task); ok {
		owner = known
	}
	certain := owner != ""
	if !certain {
		l.expire()
		owners := map[string]bool{}
		for lingering := range l.lingering {
			owners[lingering] = true
		}
		for _, c := range l.calls {
			if c.host.owner != "" {
				owner, owners[c.host.owner] = c.host.owner, true
			}
		}
		if len(owners) != 1 || owner == "" || task != "" {
			return nil, "callers share this process, and the connector cannot tell whom to ask; retry, or join without --shared"
		}
	}
	var latest *call
	for _, c := range l.calls {
		if c.host.owner == owner && c.host.takes(m) && (latest == nil || c.number > latest.number) {
			latest = c
		}
	}
	why = "the host does not support it, or is not listening"
	switch {
	case latest != nil:
		return latest.inbox, why
	case certain:
		return l.hub.listenerFor(owner, m), why
	}
	return nil, why
}

// ownsTask reports whether a caller may use one of the server's tasks.
func (l *link) ownsTask(owner, task string) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	known, _ := l.tasks.Get(task)
	return l.owner != "" || known == owner
}
