package socket

import (
	"net"
	"runtime"
)

// acceptsPerTurn is how many connections a yielding listener accepts before other goroutines run.
const acceptsPerTurn = 4

// Yielding returns a listener that accepts connections no faster than the process serves them, so
// that a crowd waits in the kernel's queue. Otherwise thousands of new goroutines would delay all
// others by seconds, including the one that renews the leases. Only one goroutine may call Accept.
func Yielding(l net.Listener) net.Listener { return &yielding{Listener: l} }

type yielding struct {
	net.Listener
	accepted int
}

func (l *yielding) Accept() (net.Conn, error) {
	if l.accepted++; l.accepted%acceptsPerTurn == 0 {
		runtime.Gosched()
	}
	return l.Listener.Accept()
}
