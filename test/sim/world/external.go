package world

import (
	"context"
	"log/slog"
	"net"
	"testing"

	"github.com/aether-gateway/gateway/internal/auth"
)

// External returns a world in real time, whose hosts connect to a gateway process at an address. key signs their
// tokens. It has only hosts, and their only fault is [Host.Crash].
func External(tb testing.TB, addr string, key auth.Key) *World {
	w := &World{tb: tb, logger: slog.New(slog.DiscardHandler), key: key, hosts: map[*Host]struct{}{}, external: addr}
	tb.Cleanup(func() {
		w.crashHosts()
		w.ending.Wait()
	})
	return w
}

func (h *Host) dialExternal(ctx context.Context) (net.Conn, error) {
	conn, err := new(net.Dialer).DialContext(ctx, "tcp", h.w.external)
	if err != nil {
		return nil, err
	}
	h.atEnd(func() { _ = conn.Close() })
	return mortalConn{conn, h}, nil
}

// mortalConn sends nothing after the crash of its host.
type mortalConn struct {
	net.Conn
	host *Host
}

func (c mortalConn) Write(p []byte) (int, error) {
	if !c.host.Alive() {
		return 0, net.ErrClosed
	}
	return c.Conn.Write(p)
}
