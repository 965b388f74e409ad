package testservices

import (
	"fmt"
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
		if l, err := net.Listen("unix", fmt.Sprintf("@aether-test-port-%d", port)); err == nil {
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
