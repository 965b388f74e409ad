package proxy

import (
	"bufio"
	"errors"
	"io"
	"net"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/aether-gateway/gateway/internal/cluster/direct"
	"github.com/aether-gateway/gateway/internal/cluster/presence"
)

func TestOnlyASilentConnectionIsClosed(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		n := &node{id: "near", other: &node{id: "far"}}
		r := n.start(t)
		conn, peer := net.Pipe()
		r.connected("far", direct.Conn{Conn: conn, Reader: bufio.NewReader(conn)})
		go io.Copy(io.Discard, peer)
		time.Sleep(presence.Beat / 2)
		for range 3 {
			if _, err := peer.Write([]byte{0}); err != nil {
				t.Fatalf("a heartbeat within the limit: %v", err)
			}
			time.Sleep(2 * presence.TTL)
		}
		time.Sleep(presence.Beat)
		if r.Connections() != 0 {
			t.Error("the silent connection is still in use")
		}
	})
}

// A ticker drops the beats that a paused process misses.
func TestAPauseIsOneBeatOfSilence(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		beats, ended := make(chan time.Time), make(chan error, 1)
		go func() { ended <- awaitSilence(t.Context(), beats, new(atomic.Bool)) }()
		for i := range maxSilentBeats {
			if time.Sleep(time.Hour); len(ended) > 0 {
				t.Fatalf("the wait ended after %d beats", i)
			}
			beats <- time.Now()
		}
		if err := <-ended; !errors.Is(err, errSilent) {
			t.Errorf("got %v", err)
		}
	})
}
