package memory

import (
	"bytes"
	"io"
	"net"
	"os"
	"slices"
	"strings"
	"time"
)

// conn is a client's end of a connection. Write runs the commands, and Read returns the replies.
// The server's mutex guards the fields.
type conn struct {
	gateway *Gateway
	wake    chan struct{} // wakes Read; holds one signal

	request  []byte       // the start of an incomplete command
	replies  bytes.Buffer // unbounded, because the driver always reads
	channels []string
	deadline time.Time // of reads
	damaged  bool      // data was lost while the gateway was cut off
	ended    bool
}

var _ net.Conn = (*conn)(nil)

func (c *conn) Write(p []byte) (int, error) {
	s := c.gateway.server
	s.mu.Lock()
	defer s.mu.Unlock()
	if c.ended {
		return 0, io.ErrClosedPipe
	}
	if c.gateway.cut {
		c.damaged = true
		return len(p), nil
	}
	c.request = append(c.request, p...)
	for {
		command, rest, ok := decode(c.request)
		if !ok {
			return len(p), nil
		}
		c.request = rest
		c.serve(words(command))
	}
}

// serve runs one command.
func (c *conn) serve(args []string) {
	switch name := strings.ToUpper(args[0]); {
	case name == "SUBSCRIBE":
		for _, channel := range args[1:] {
			c.channels = append(c.channels, channel)
			c.send([]any{"subscribe", channel, int64(len(c.channels))})
		}
	case name == "PING" && len(c.channels) > 0:
		c.send([]any{"pong", ""})
	default:
		c.send(c.gateway.server.call(args))
	}
}

func (c *conn) send(reply any) {
	if c.gateway.cut {
		c.damaged = true
		return
	}
	c.replies.Write(encode(c.replies.AvailableBuffer(), reply))
	c.signal()
}

// publish sends a message to the subscribers of a channel, and returns their number.
func (s *Server) publish(channel, message string) (subscribers int64) {
	notice := !strings.HasSuffix(channel, ":dir")
	for c := range s.conns {
		if !slices.Contains(c.channels, channel) {
			continue
		}
		subscribers++
		if !notice || !c.gateway.losesNotices {
			c.send([]any{"message", channel, message})
		}
	}
	return subscribers
}

func (c *conn) Read(p []byte) (int, error) {
	for {
		n, deadline, err := c.tryRead(p)
		if n > 0 || err != nil {
			return n, err
		}
		var expired <-chan time.Time
		if !deadline.IsZero() {
			expired = time.After(time.Until(deadline))
		}
		select {
		case <-c.wake:
		case <-expired:
			return 0, os.ErrDeadlineExceeded
		}
	}
}

func (c *conn) tryRead(p []byte) (n int, deadline time.Time, err error) {
	c.gateway.server.mu.Lock()
	defer c.gateway.server.mu.Unlock()
	if c.ended {
		return 0, time.Time{}, io.EOF
	}
	return copy(p, c.replies.Next(len(p))), c.deadline, nil
}

func (c *conn) signal() {
	select {
	case c.wake <- struct{}{}:
	default:
	}
}

// end closes the connection. The caller holds the server's mutex.
func (c *conn) end() {
	c.ended = true
	delete(c.gateway.server.conns, c)
	c.signal()
}

func (c *conn) Close() error {
	c.gateway.server.mu.Lock()
	defer c.gateway.server.mu.Unlock()
	c.end()
	return nil
}

func (c *conn) SetReadDeadline(t time.Time) error {
	c.gateway.server.mu.Lock()
	defer c.gateway.server.mu.Unlock()
	c.deadline = t
	c.signal()
	return nil
}

func (c *conn) SetDeadline(t time.Time) error { return c.SetReadDeadline(t) }

// SetWriteDeadline does nothing, because Write never waits.
func (*conn) SetWriteDeadline(time.Time) error { return nil }

func (*conn) LocalAddr() net.Addr { return &net.UnixAddr{Net: "memory", Name: "gateway"} }

func (*conn) RemoteAddr() net.Addr { return &net.UnixAddr{Net: "memory", Name: "server"} }
