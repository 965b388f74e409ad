package main

import (
	"context"
	"net"
	"testing"
)

// The relay delivers a broadcast to all clients but the sender.
func TestRelayBroadcast(t *testing.T) {
	t.Parallel()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	s := newRelay()
	served := make(chan error, 1)
	go func() { served <- s.Serve(l) }()
	defer func() { s.Stop(); <-served }()
	to := target{addr: l.Addr().String(), codec: newCodec()}
	var peers []*peer
	for _, name := range []string{"sender", "a", "b"} {
		p, err := to.dial(context.Background(), name, 1)
		if err != nil {
			t.Fatal(err)
		}
		defer p.cut()
		peers = append(peers, p)
	}
	message, err := newTemplate("ga::"+workspace, 64, 7)
	if err != nil {
		t.Fatal(err)
	}
	message.fill(1, now())
	if err := peers[0].st.SendMsg(&message.frame); err != nil {
		t.Fatal(err)
	}
	for i, p := range peers {
		var got notices
		if err := p.st.RecvMsg(&got); err != nil || len(got.list) != 1 {
			t.Fatalf("%v, %v", got, err)
		}
		if n := got.list[0]; i > 0 && n.load.number != 1 || i == 0 && !n.stored {
			t.Errorf("peer %d got %+v", i, n)
		}
	}
}
