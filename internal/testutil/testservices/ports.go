package testservices

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"net"
	"strconv"
	"sync"
	"syscall"
	"testing"
)

// reservations keeps the sockets of [reserve] open until the process ends.
var reservations struct {
	sync.Mutex
	held []net.PacketConn
}

// reserve claims a TCP port that nothing listens on. A port is unused for a while before its
// server starts and between restarts, so the claim is the UDP port with the same number: all test
// binaries on the machine see it, and it ends with the process.
func reserve(port int) bool {
	claim, err := net.ListenPacket("udp4", loopback(port))
	if err != nil {
		return false
	}
	if !unused(port) {
		_ = claim.Close() // nothing was sent
		return false
	}
	reservations.Lock()
	defer reservations.Unlock()
	reservations.held = append(reservations.held, claim)
	return true
}

// unused reports whether a listener can have a port. A child that another test forked meanwhile
// would keep the trial listener open until its exec, so no fork may overlap the trial.
// On macOS net.Listen takes the same lock again, which would deadlock with a waiting fork.
func unused(port int) bool {
	syscall.ForkLock.RLock()
	defer syscall.ForkLock.RUnlock()
	fd, err := syscall.Socket(syscall.AF_INET, syscall.SOCK_STREAM, 0)
	if err != nil {
		return false
	}
	return errors.Join(
		syscall.SetsockoptInt(fd, syscall.SOL_SOCKET, syscall.SO_REUSEADDR, 1),
		syscall.Bind(fd, &syscall.SockaddrInet4{Port: port, Addr: [4]byte{127, 0, 0, 1}}),
		syscall.Listen(fd, 1),
		syscall.Close(fd),
	) == nil
}

// freeRange reserves n consecutive TCP ports of 127.0.0.1 and returns the first. It avoids the
// kernel's ephemeral port range. Otherwise a client that redials a dead server could be assigned
// the server's port and connect to itself.
func freeRange(n int) (int, error) {
	low, high := 10240, ephemeralStart()
	if high-low < 2000 {
		low, high = 40000, 60000 // an unusual kernel setting: any range will do
	}
	for range 1000 {
		first, reserved := low+rand.IntN(high-low-n), 0
		for reserved < n && reserve(first+reserved) {
			reserved++
		}
		if reserved == n {
			return first, nil
		}
	}
	return 0, fmt.Errorf("no %d consecutive free ports between %d and %d", n, low, high)
}

func freePort() (int, error) { return freeRange(1) }

// FreePort returns an unused TCP port of 127.0.0.1. No other call in any running test binary
// returns the same port, so a program can restart on it.
func FreePort(tb testing.TB) int {
	tb.Helper()
	return FreePortRange(tb, 1)
}

// FreePortRange is [FreePort] for n consecutive ports. It returns the first.
func FreePortRange(tb testing.TB, n int) int {
	tb.Helper()
	first, err := freeRange(n)
	if err != nil {
		tb.Fatalf("testservices: %v", err)
	}
	return first
}

// freePorts calls freePort for each of its arguments.
func freePorts(into ...*int) error {
	for _, p := range into {
		port, err := freePort()
		if err != nil {
			return err
		}
		*p = port
	}
	return nil
}

func loopback(port int) string { return net.JoinHostPort("127.0.0.1", strconv.Itoa(port)) }
