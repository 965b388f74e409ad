package main

import (
	"context"
	"fmt"
	"io"
	"net"
	"strings"
	"sync"
	"sync/atomic"
)

// countRoundTrips restarts the gateway of a new deployment behind a proxy that counts its round trips to
// PostgreSQL. A gateway that starts later uses the proxy too.
func (d *deployment) countRoundTrips(ctx context.Context) (*atomic.Int64, error) {
	proxy, err := new(net.ListenConfig).Listen(ctx, "tcp", "127.0.0.1:0")
	if err != nil {
		return nil, err
	}
	direct := fmt.Sprint("127.0.0.1:", d.services.database.Port())
	var trips atomic.Int64
	var running sync.WaitGroup
	running.Go(func() {
		for {
			gateway, err := proxy.Accept()
			if err != nil {
				return
			}
			running.Go(func() { relayCounting(ctx, gateway, direct, &trips) })
		}
	})
	d.cleanups = append(d.cleanups, func() {
		for _, gateway := range d.gateways {
			gateway.kill()
		}
		proxy.Close()
		running.Wait()
	})
	how := d.commands[nameRabbitMQ]
	how.environ = append(how.environ, "AETHER_POSTGRES_URL="+strings.Replace(d.services.database.URL(), direct, proxy.Addr().String(), 1))
	d.commands[nameRabbitMQ] = how
	return &trips, d.restart(ctx, nameRabbitMQ)
}

// relayCounting connects a client to a server until one of them closes. It counts each time that the server
// begins to answer.
func relayCounting(ctx context.Context, client net.Conn, addr string, trips *atomic.Int64) {
	var requests sync.WaitGroup
	defer requests.Wait()
	defer client.Close()
	server, err := new(net.Dialer).DialContext(ctx, "tcp", addr)
	if err != nil {
		return // the client reports it
	}
	var asked atomic.Bool
	requests.Go(func() {
		defer server.Close()
		_, _ = io.Copy(server, io.TeeReader(client, onWrite(func() { asked.Store(true) })))
	})
	_, _ = io.Copy(client, io.TeeReader(server, onWrite(func() {
		if asked.Swap(false) {
			trips.Add(1)
		}
	})))
}

// onWrite is a writer that only calls a function.
type onWrite func()

func (f onWrite) Write(b []byte) (int, error) {
	f()
	return len(b), nil
}
