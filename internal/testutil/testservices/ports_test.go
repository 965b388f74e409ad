//go:build integration

package testservices

import (
	"net"
	"testing"
)

func TestGivenPortsStayReservedWhileUnused(t *testing.T) {
	t.Parallel()
	const n = 3
	first := FreePortRange(t, n)
	for port := first; port < first+n; port++ {
		if reserve(port) {
			t.Errorf("port %d was reserved twice", port)
		}
		// Another process sees the same claim.
		if l, err := net.ListenPacket("udp4", loopback(port)); err == nil {
			l.Close()
			t.Errorf("port %d has no claim", port)
		}
		l, err := net.Listen("tcp4", loopback(port))
		if err != nil {
			t.Fatalf("the reserved port cannot be used: %v", err)
		}
		l.Close()
	}
}

func TestPortOfAListenerIsNotReserved(t *testing.T) {
	t.Parallel()
	l, err := net.Listen("tcp4", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	if reserve(l.Addr().(*net.TCPAddr).Port) {
		t.Errorf("%s was reserved", l.Addr())
	}
}
