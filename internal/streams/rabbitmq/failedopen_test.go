//go:build integration

package rabbitmq

import (
	"bytes"
	"fmt"
	"io"
	"net"
	"sync/atomic"
	"testing"

	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

// stallLogin relays to the broker, but never passes on the credentials of the first connection
// with the given name. dropped is closed when the client closes that connection.
func stallLogin(t *testing.T, name string) (addr string, dropped <-chan struct{}) {
	t.Helper()
	target := fmt.Sprintf("127.0.0.1:%d", testservices.RabbitMQ(t).StreamPort())
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { l.Close() })
	closed := make(chan struct{})
	var stalled atomic.Bool
	relay := func(client net.Conn) {
		defer client.Close()
		broker, err := net.Dial("tcp", target)
		if err != nil {
			return
		}
		defer broker.Close()
		go func() { _, _ = io.Copy(client, broker) }()
		for buf, named := make([]byte, 4096), false; ; {
			n, err := client.Read(buf)
			if err != nil {
				return
			}
			named = named || bytes.Contains(buf[:n], []byte(name))
			if named && bytes.Contains(buf[:n], []byte("PLAIN")) && !stalled.Swap(true) {
				_, _ = io.Copy(io.Discard, client)
				close(closed)
				return
			}
			if _, err := broker.Write(buf[:n]); err != nil {
				return
			}
		}
	}
	go func() {
		for {
			client, err := l.Accept()
			if err != nil {
				return
			}
			go relay(client)
		}
	}()
	return l.Addr().String(), closed
}

// The broker's late response on such a connection would crash the process.
func TestLoginThatTimesOutIsDisconnected(t *testing.T) {
	t.Parallel()
	for name, open := range map[string]func(*testing.T, *Driver) (io.Closer, error){
		"aether-producer": func(t *testing.T, d *Driver) (io.Closer, error) {
			return d.OpenProducer(testContext(t), 0, "a", func(uint64) {})
		},
		"aether-consumer": func(t *testing.T, d *Driver) (io.Closer, error) {
			return d.OpenConsumer(testContext(t), 0, streams.First(), func(streams.Entry) {})
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			addr, dropped := stallLogin(t, name)
			d := openDriver(t, Options{URLs: []string{"rabbitmq-stream://guest:guest@" + addr + "/"}, Streams: newStreams(1)})
			if retried, err := open(t, d); err == nil {
				retried.Close()
			}
			waitClosed(t, dropped, rpcTimeout, "the end of the stalled connection")
			store(t, d, 1)
		})
	}
}
