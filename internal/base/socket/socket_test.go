//go:build unix

package socket

import (
	"bytes"
	"errors"
	"io"
	"math/rand/v2"
	"net"
	"os"
	"slices"
	"syscall"
	"testing"
	"time"
)

func pair(t *testing.T) (a, b net.Conn) {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	if a, err = net.Dial("tcp", l.Addr().String()); err == nil {
		b, err = l.Accept()
	}
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		a.Close()
		b.Close()
	})
	return a, b
}

// The data exceeds the socket's buffers, so writes end within parts.
func TestBytesArriveInOrder(t *testing.T) {
	t.Parallel()
	source := rand.NewChaCha8([32]byte{1})
	parts := make([][]byte, 500)
	for i := range parts {
		parts[i] = make([]byte, rand.New(source).IntN(1<<(i%20)))
		source.Read(parts[i])
	}
	want := slices.Concat(parts...)
	a, b := pair(t)
	go func() {
		w := Wrap(a)
		defer w.Close()
		if err := WriteAll(w, parts); err != nil {
			t.Error(err)
		}
		if n, err := w.Write(want); n != len(want) || err != nil {
			t.Errorf("wrote %d of %d bytes: %v", n, len(want), err)
		}
	}()
	if got, err := io.ReadAll(Wrap(b)); err != nil || !bytes.Equal(got, slices.Concat(want, want)) {
		t.Errorf("read %d of %d bytes, or other ones: %v", len(got), 2*len(want), err)
	}
}

func TestErrorsAreThoseOfPackageNet(t *testing.T) {
	t.Parallel()
	a, b := pair(t)
	c, buf := Wrap(a), make([]byte, 64<<20)
	c.SetDeadline(time.Now().Add(time.Millisecond))
	if _, err := c.Read(buf); !errors.Is(err, os.ErrDeadlineExceeded) {
		t.Errorf("a read past its deadline: %v", err)
	}
	c.SetDeadline(time.Now().Add(time.Millisecond))
	if n, err := c.Write(buf); !errors.Is(err, os.ErrDeadlineExceeded) || n == len(buf) {
		t.Errorf("a write past its deadline: %d, %v", n, err)
	}
	c.SetDeadline(time.Time{})
	b.(*net.TCPConn).SetLinger(0)
	b.Close()
	if _, err := c.Read(buf); !errors.Is(err, syscall.ECONNRESET) {
		t.Errorf("a read after a reset: %v", err)
	}
	if _, err := c.Write(buf); !errors.Is(err, syscall.EPIPE) {
		t.Errorf("a write after a reset: %v", err)
	}
	a, _ = pair(t)
	c = Wrap(a)
	go c.Close()
	if _, err := c.Read(buf); !errors.Is(err, net.ErrClosed) {
		t.Errorf("a read during Close: %v", err)
	}
}
