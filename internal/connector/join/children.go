package join

import (
	"context"
	"errors"
	"io"
	"time"
)

// sessionIdle is the time without work after which a session ends, if its server has no such limit.
const sessionIdle = 30 * time.Minute

// Child returns a server that runs the same command in a process of its own, and stops it when that is
// idle. attach is as in [StdioConnector]. The child's work counts as work of s, and closing s closes it.
func (s *Server) Child(attach func(context.Context, io.WriteCloser, io.ReadCloser) error) *Server {
	c := s.adopt(s.o)
	c.attach = attach
	return c
}

// Session is [Server.Child] for a connection to s in place of a process. dial opens it within start,
// keeps it until life ends, and returns a channel that is closed when it breaks.
func (s *Server) Session(dial func(start, life context.Context) (broken <-chan struct{}, err error)) *Server {
	o := s.o
	if o.Command = nil; len(s.o.Command) == 0 {
		o.Idle = sessionIdle
	}
	c := s.adopt(o)
	c.dial = dial
	return c
}

func (s *Server) adopt(o ServerOptions) *Server {
	c := NewServer(o)
	c.parent = s
	s.mu.Lock()
	defer s.mu.Unlock()
	c.closed, s.children[c] = s.closed, true
	return c
}

// connect is [Server.run] for a session.
func (s *Server) connect(p *process) error {
	release, err := s.parent.Acquire(p.ctx)
	if err != nil {
		return err
	}
	starting, cancel := context.WithTimeout(p.ctx, s.o.StartTimeout)
	broken, err := s.dial(starting, p.ctx)
	cancel()
	if release(); err != nil {
		return err
	}
	close(p.ready)
	select {
	case <-broken:
		p.stop(errors.New("the connection has ended"))
	case <-p.ctx.Done():
	}
	return nil
}

// Stop ends the running command as if it were idle. It does not wait, and the next work starts it again.
func (s *Server) Stop() {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.current != nil {
		s.current.stop(errIdle)
	}
}

// IdleSince returns when the server's last work has ended. idle is false while it has work.
func (s *Server) IdleSince() (since time.Time, idle bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.released, s.users == 0
}

// Unused reports whether the server has neither work nor a process.
func (s *Server) Unused() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.users == 0 && (s.current == nil || isClosed(s.current.done))
}
