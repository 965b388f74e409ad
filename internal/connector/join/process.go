package join

import (
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"time"

	"github.com/aether-gateway/gateway/internal/base/delay"
	supervised "github.com/aether-gateway/gateway/internal/connector/process"
)

var errIdle = errors.New("the server is idle")

// probeInterval is the time between two attempts to connect to a starting server.
const probeInterval = 20 * time.Millisecond

// process is one run of the command.
type process struct {
	ctx   context.Context // ends when the process exits or is to stop
	stop  context.CancelCauseFunc
	ready chan struct{} // closed when it takes work
	done  chan struct{} // closed when it has exited; err and ended are set then
	err   error         // why it never became ready
	ended time.Time
}

// start runs the command in the background.
func (s *Server) start() *process {
	p := &process{ready: make(chan struct{}), done: make(chan struct{})}
	p.ctx, p.stop = context.WithCancelCause(context.Background())
	go func() {
		defer close(p.done)
		if err := s.run(p); err != nil {
			p.err = fmt.Errorf("the server did not start: %w", err)
			s.o.Logger.Error("the server did not start", "error", err)
		}
		p.stop(p.err)
		p.ended = time.Now()
		s.transport.CloseIdleConnections()
	}()
	return p
}

// run returns when the command has exited. The error says why it never became ready.
func (s *Server) run(p *process) error {
	if s.dial != nil {
		return s.connect(p)
	}
	cmd := exec.Command(s.o.Command[0], s.o.Command[1:]...)
	cmd.Env, cmd.Stdout, cmd.Stderr, cmd.WaitDelay = s.o.Env, s.o.Output, s.o.Output, time.Second
	began := time.Now()
	group, awaitReady, closePipes, err := s.launch(p.ctx, cmd)
	if err != nil {
		return err
	}
	defer closePipes()
	go func() {
		<-group.Exited()
		p.stop(fmt.Errorf("the command ended (%s)", cmd.ProcessState))
	}()
	defer func() {
		if group.Stop(s.o.StopTimeout) {
			s.o.Logger.Warn("the server did not exit in time and was killed", "after", s.o.StopTimeout)
		}
	}()
	starting, cancel := context.WithTimeoutCause(p.ctx, s.o.StartTimeout, fmt.Errorf("it was not ready within %s", s.o.StartTimeout))
	defer cancel()
	done := s.Waiting("the command to become ready", s.o.StartTimeout)
	err = awaitReady(starting)
	if done(); err != nil {
		// A broken pipe shows before the exit status, and a failed handshake can cause the exit.
		switch {
		case delay.Sleep(starting, s.exitWait):
			return err
		case errors.Is(err, starting.Err()):
			return context.Cause(starting)
		}
		return fmt.Errorf("%w; %w", err, context.Cause(starting))
	}
	close(p.ready)
	s.o.Logger.Info("server started", "pid", cmd.Process.Pid, "took", time.Since(began).Round(time.Millisecond))
	<-p.ctx.Done()
	if cause := context.Cause(p.ctx); errors.Is(cause, errIdle) || errors.Is(cause, errClosed) {
		s.o.Logger.Info("stopping the server", "reason", cause)
	} else {
		s.o.Logger.Warn("the server exited; the next call starts it again", "reason", cause)
	}
	return nil
}

// launch starts cmd. It returns the wait for its readiness, and the cleanup of its pipes.
func (s *Server) launch(ctx context.Context, cmd *exec.Cmd) (group *supervised.Group, awaitReady func(context.Context) error, closePipes func(), err error) {
	if s.attach == nil {
		// The server of a killed connector may still be ending.
		for deadline := time.Now().Add(supervised.OrphanTimeout); s.listens(ctx); {
			if time.Now().After(deadline) || !delay.Sleep(ctx, 5*probeInterval) {
				// The connector would take that process for the command.
				return nil, nil, nil, fmt.Errorf("another process listens at %s", origin(s.o.URL))
			}
		}
		group, err = supervised.Start(cmd, nil)
		return group, s.awaitPort, func() {}, err
	}
	// The pipes of package exec would close with the exit, and lose the last output.
	childIn, stdin, err := os.Pipe()
	if err != nil {
		return nil, nil, nil, err
	}
	defer childIn.Close()
	stdout, childOut, err := os.Pipe()
	if err != nil {
		stdin.Close()
		return nil, nil, nil, err
	}
	defer childOut.Close()
	closePipes = func() {
		stdin.Close()
		time.AfterFunc(time.Second, func() { stdout.Close() })
	}
	cmd.Stdin, cmd.Stdout = childIn, childOut
	if group, err = supervised.Start(cmd, stdin); err != nil {
		closePipes()
		return nil, nil, nil, err
	}
	return group, func(ctx context.Context) error { return s.attach(ctx, stdin, stdout) }, closePipes, nil
}

func (s *Server) awaitPort(ctx context.Context) error {
	for !s.listens(ctx) {
		if !delay.Sleep(ctx, probeInterval) {
			return fmt.Errorf("nothing listens at %s", origin(s.o.URL))
		}
	}
	return nil
}

// listens reports whether the server's port accepts a connection.
func (s *Server) listens(ctx context.Context) bool {
	conn, err := (&net.Dialer{Timeout: s.probeTimeout}).DialContext(ctx, "tcp", origin(s.o.URL))
	if err != nil {
		return false
	}
	conn.Close()
	return true
}
