//go:build unix

package server

import (
	"errors"
	"io"
	"net"
	"sync/atomic"
	"testing"
)

// countingPool counts the buffers in use.
type countingPool struct {
	out      atomic.Int32
	returned chan struct{}
}

func (p *countingPool) Get(n int) *[]byte {
	p.out.Add(1)
	b := make([]byte, n)
	return &b
}

func (p *countingPool) Put(*[]byte) {
	p.out.Add(-1)
	p.returned <- struct{}{}
}

func TestAnIdleConnectionHoldsNoReadBuffer(t *testing.T) {
	t.Parallel()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	peer, err := net.Dial("tcp", l.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	accepted, err := listener{l}.Accept()
	if err != nil {
		t.Fatal(err)
	}
	defer accepted.Close()
	c, pool := accepted.(*readyConn), &countingPool{returned: make(chan struct{}, 8)}
	go func() {
		<-pool.returned // the read found no data, and waits without a buffer
		_, _ = peer.Write([]byte("data"))
		_ = peer.Close()
	}()
	buf, n, err := c.ReadOnReady(16, pool)
	if err != nil || string((*buf)[:n]) != "data" || c.remote.open.Err() != nil {
		t.Fatalf("read %d bytes, error %v", n, err)
	}
	if _, _, err := c.ReadOnReady(16, pool); !errors.Is(err, io.EOF) || c.remote.open.Err() == nil {
		t.Errorf("after the peer closed: error %v, gone %v", err, c.remote.open.Err() != nil)
	}
	if out := pool.out.Load(); out != 1 {
		t.Errorf("%d buffers are in use, want only the one with data", out)
	}
}
