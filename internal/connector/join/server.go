package join

import (
	"cmp"
	"context"
	"errors"
	"io"
	"log/slog"
	"net/http"
	"net/url"
	"sync"
	"sync/atomic"
	"time"
)

// ServerOptions describe a joined server.
type ServerOptions struct {
	// URL is where the server listens; nil for a [StdioConnector].
	URL *url.URL
	// Command starts the server. If it is empty, the server runs by itself.
	Command []string
	// Env is the command's environment, and Output takes what it prints.
	Env    []string
	Output io.Writer
	// Idle is the time without work after which the command is stopped; 0 keeps it running.
	Idle time.Duration
	// StartTimeout is how long the command may take to become ready; default one minute.
	StartTimeout time.Duration
	// StopTimeout is the wait after each step of a stop: closing the input, and SIGTERM; default 10 seconds.
	StopTimeout time.Duration
	// ResponseTimeout is how long the server may take to begin a response; 0 means no limit.
	ResponseTimeout time.Duration
	// Probe extends ResponseTimeout while the server answers other requests. It suits a protocol
	// whose calls are silent until their result.
	Probe bool
	// Token returns the bearer token for a request to the server; it may be nil.
	Token func() string
	// FollowRedirects repeats a request that the server redirects within its origin with 307 or 308.
	FollowRedirects bool
	// Logger may be nil.
	Logger *slog.Logger
}

// restartDelay is how long a failed start stands for further ones. It keeps callers from running a
// broken command in a loop.
const restartDelay = time.Second

var errClosed = errors.New("the connector is shutting down")

// Server is a joined server and the supervisor of its command. It is safe for concurrent use, and
// must be closed.
type Server struct {
	o         ServerOptions
	transport *http.Transport
	attach    func(context.Context, io.WriteCloser, io.ReadCloser) error // nil: wait for the URL's port
	// parent is set for a child, and dial for a session.
	parent *Server
	dial   func(start, life context.Context) (<-chan struct{}, error)
	// prepared is set after [Connector.Prepare], whose requests have their own time limits.
	prepared atomic.Bool
	// exitWait is how long a failed start waits for the command's exit status, and probeTimeout how
	// long the server's port may take to accept a connection.
	exitWait, probeTimeout time.Duration

	mu       sync.Mutex
	closed   bool
	children map[*Server]bool
	users    int
	released time.Time // when a user has last left
	idleFor  uint64    // counts the idle periods, so that a late timer of an earlier one has no effect
	timer    *time.Timer
	idled    func()   // may be nil
	current  *process // the last start; may be nil
}

// NewServer returns a server whose command is not running yet.
func NewServer(o ServerOptions) *Server {
	o.Logger = cmp.Or(o.Logger, slog.New(slog.DiscardHandler))
	o.StartTimeout, o.StopTimeout = cmp.Or(o.StartTimeout, time.Minute), cmp.Or(o.StopTimeout, 10*time.Second)
	return &Server{o: o, children: map[*Server]bool{}, transport: newTransport(), exitWait: time.Second, probeTimeout: time.Second}
}

// URL returns a copy of the server's URL; nil for a [StdioConnector].
func (s *Server) URL() *url.URL {
	if s.o.URL == nil {
		return nil
	}
	u := *s.o.URL
	return &u
}

// Logger returns the connector's logger.
func (s *Server) Logger() *slog.Logger { return s.o.Logger }

// quietWait is how long the connector waits for its server before it logs that.
const quietWait = 2 * time.Second

// quietCall is how long a call waits for the server's response before the connector logs that.
const quietCall = 10 * time.Second

// CallWaiting logs a call that the server does not answer, unless done is called soon. done may be called again.
func (s *Server) CallWaiting(id string, attrs ...any) (done func()) {
	timer := time.AfterFunc(quietCall, func() {
		s.o.Logger.With(attrs...).Info("a call is still waiting for the server's response", "task", id, "after", quietCall)
	})
	return func() { timer.Stop() }
}

// Waiting logs what the connector waits for, unless done is called soon.
func (s *Server) Waiting(what string, limit time.Duration) (done func()) {
	timer := time.AfterFunc(quietWait, func() { s.o.Logger.Info("waiting for "+what, "limit", limit) })
	return func() { timer.Stop() }
}

// Running reports whether the command is running and ready. It is true if there is no command.
func (s *Server) Running() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	p := s.current
	return !s.startsOnDemand() || p != nil && isClosed(p.ready) && p.ctx.Err() == nil
}

// Acquire starts the command if necessary, waits until it is ready, and keeps it running until
// release is called. release may be called twice. Without a command Acquire returns at once.
func (s *Server) Acquire(ctx context.Context) (release func(), err error) {
	release = s.Hold()
	if s.startsOnDemand() {
		err = s.awaitReady(ctx)
	}
	if err != nil {
		release()
		return nil, err
	}
	return release, nil
}

func (s *Server) startsOnDemand() bool { return len(s.o.Command) > 0 || s.dial != nil }

// Hold is [Server.Acquire] without the start.
func (s *Server) Hold() (release func()) {
	releaseParent := func() {}
	if s.parent != nil {
		releaseParent = s.parent.Hold()
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.users++
	s.idleFor++
	return sync.OnceFunc(func() {
		defer releaseParent()
		s.mu.Lock()
		defer s.mu.Unlock()
		s.users--
		s.released = time.Now()
		s.watchIdle()
	})
}

func (s *Server) awaitReady(ctx context.Context) error {
	for {
		p, stopping, err := s.process()
		if err != nil {
			return err
		}
		ready := p.ready
		if stopping {
			ready = nil // wait until it has exited, then start another
		}
		select {
		case <-ready:
			return nil
		case <-p.done:
			if !stopping && p.err != nil {
				return p.err
			}
		case <-ctx.Done():
			return context.Cause(ctx)
		}
	}
}

// process returns the current process, and starts one if there is none.
func (s *Server) process() (p *process, stopping bool, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	switch p = s.current; {
	case s.closed:
		return nil, false, errClosed
	case p != nil && !isClosed(p.done):
		return p, p.ctx.Err() != nil, nil
	case p != nil && p.err != nil && time.Since(p.ended) < restartDelay:
		return nil, false, p.err
	}
	s.current = s.start()
	return s.current, false, nil
}

// watchIdle starts the idle period if the server has no user. The lock is held.
func (s *Server) watchIdle() {
	if s.users > 0 || s.o.Idle <= 0 || s.closed || s.current == nil && s.idled == nil {
		return
	}
	if s.timer != nil {
		s.timer.Stop()
	}
	s.idleFor++
	period := s.idleFor
	s.timer = time.AfterFunc(s.o.Idle, func() {
		s.mu.Lock()
		defer s.mu.Unlock()
		switch {
		case s.idleFor != period:
		case s.idled != nil:
			s.idled()
		default:
			s.current.stop(errIdle)
		}
	})
}

// onIdle makes the end of an idle period call f instead of stopping the command. f must not block.
func (s *Server) onIdle(f func()) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.idled = f
	s.watchIdle()
}

// Close stops the command and waits until it has exited.
func (s *Server) Close() {
	s.mu.Lock()
	s.closed = true
	if s.timer != nil {
		s.timer.Stop()
	}
	p := s.current
	var children sync.WaitGroup
	for child := range s.children {
		children.Go(child.Close)
	}
	s.mu.Unlock()
	children.Wait()
	if p != nil {
		p.stop(errClosed)
		<-p.done
	}
	if s.parent != nil { // only now, so that closing the parent also waits for the exit
		s.parent.mu.Lock()
		delete(s.parent.children, s)
		s.parent.mu.Unlock()
	}
	s.transport.CloseIdleConnections()
}

func isClosed(c <-chan struct{}) bool {
	select {
	case <-c:
		return true
	default:
		return false
	}
}
