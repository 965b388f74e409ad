package main

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"strings"
	"sync"
	"sync/atomic"

	"github.com/jackc/pgx/v5"
)

// serverTraffic is what gateways have asked of their servers. Statements include those that begin and end
// a transaction. Commands are those that gateways send to Redis, and Scripted those that their scripts run.
type serverTraffic struct {
	Statements, Commands, Scripted int64
	ToBroker, FromBroker           int64 // bytes
	Logins                         int64 // at the broker, one for each connection
	// Only the cells of pools' tasks count the commits of PostgreSQL, and the round trips to it.
	Commits, RoundTrips int64
}

func (t serverTraffic) since(before serverTraffic) serverTraffic {
	return serverTraffic{
		Statements: t.Statements - before.Statements, Commands: t.Commands - before.Commands, Scripted: t.Scripted - before.Scripted,
		ToBroker: t.ToBroker - before.ToBroker, FromBroker: t.FromBroker - before.FromBroker, Logins: t.Logins - before.Logins,
	}
}

// meters count the traffic of a deployment's servers. PostgreSQL counts its own, Redis reports each command,
// and gateways reach the broker through a proxy at streamURL.
type meters struct {
	streamURL            string
	database             *pgx.Conn
	monitor              net.Conn
	commands, scripted   atomic.Int64
	monitorErr           atomic.Pointer[error] // set when the monitor has ended
	proxy                net.Listener
	running              sync.WaitGroup
	toBroker, fromBroker byteCount
	logins               atomic.Int64
}

// meter restarts the gateway of a new `serve` deployment behind meters, which the deployment closes. A
// gateway that starts later uses them too.
func (d *deployment) meter(ctx context.Context) (*meters, error) {
	d.end(d.gateways[nameRabbitMQ])
	m, err := openMeters(ctx, d.services)
	if err != nil {
		return nil, err
	}
	d.cleanups = append(d.cleanups, func() {
		for _, gateway := range d.gateways {
			gateway.kill()
		}
		m.close()
	})
	how := d.commands[nameRabbitMQ]
	how.environ = append(how.environ, "AETHER_RABBITMQ_STREAM_URL="+m.streamURL)
	d.commands[nameRabbitMQ] = how
	if err := d.gateway(ctx, nameRabbitMQ); err != nil {
		return nil, err
	}
	d.sdk = aether{addr: d.gateways[nameRabbitMQ].addr, token: d.token}
	return m, nil
}

// openMeters restarts PostgreSQL, so no gateway may run. The meters must be closed.
func openMeters(ctx context.Context, s *services) (*meters, error) {
	database, err := countStatements(ctx, s)
	if err != nil {
		return nil, fmt.Errorf("load pg_stat_statements: %w", err)
	}
	monitor, err := new(net.Dialer).DialContext(ctx, "tcp", s.redis.Addr())
	if err != nil {
		return nil, errors.Join(err, database.Close(ctx))
	}
	proxy, err := new(net.ListenConfig).Listen(ctx, "tcp", "127.0.0.1:0")
	if err != nil {
		return nil, errors.Join(err, database.Close(ctx), monitor.Close())
	}
	m := &meters{streamURL: s.streams.URLAt(proxy.Addr().String()), database: database, monitor: monitor, proxy: proxy}
	m.running.Go(func() {
		err := m.countCommands()
		m.monitorErr.Store(&err)
	})
	m.running.Go(func() {
		for {
			gateway, err := proxy.Accept()
			if err != nil {
				return
			}
			m.logins.Add(1)
			m.running.Go(func() { m.forward(ctx, gateway, s.streams.Addr()) })
		}
	})
	return m, nil
}

// countStatements returns a connection to a database that has pg_stat_statements.
func countStatements(ctx context.Context, s *services) (*pgx.Conn, error) {
	conn, err := pgx.Connect(ctx, s.database.URL())
	if err != nil {
		return nil, err
	}
	_, preloadErr := conn.Exec(ctx, "alter system set shared_preload_libraries = pg_stat_statements")
	_, createErr := conn.Exec(ctx, "create extension pg_stat_statements")
	err = errors.Join(preloadErr, createErr, conn.Close(ctx), caught(s.database.Kill), caught(s.database.Start))
	if err != nil {
		return nil, err
	}
	return pgx.Connect(ctx, s.database.URL())
}

// countCommands counts the lines of Redis's MONITOR until its connection ends. A line begins with a time and the
// command's source, as in `+1.5 [0 lua] "GET"`.
func (m *meters) countCommands() error {
	_, err := io.WriteString(m.monitor, "MONITOR\r\n")
	for lines := bufio.NewReader(m.monitor); err == nil; {
		var line string
		line, err = lines.ReadString('\n')
		if source, _, _ := strings.Cut(line, "]"); strings.HasSuffix(source, " lua") {
			m.scripted.Add(1)
		} else {
			m.commands.Add(1)
		}
	}
	return err
}

// forward connects a gateway to the broker, until one of them closes its connection.
func (m *meters) forward(ctx context.Context, gateway net.Conn, addr string) {
	defer gateway.Close()
	broker, err := new(net.Dialer).DialContext(ctx, "tcp", addr)
	if err != nil {
		return // the gateway reports it
	}
	m.running.Go(func() {
		defer broker.Close()
		_, _ = io.Copy(broker, io.TeeReader(gateway, &m.toBroker))
	})
	_, _ = io.Copy(gateway, io.TeeReader(broker, &m.fromBroker))
}

// byteCount is a writer that only counts.
type byteCount struct{ atomic.Int64 }

func (c *byteCount) Write(b []byte) (int, error) {
	c.Add(int64(len(b)))
	return len(b), nil
}

// read returns the totals so far. Each read itself adds one statement.
func (m *meters) read(ctx context.Context) (serverTraffic, error) {
	t := serverTraffic{
		Commands: m.commands.Load(), Scripted: m.scripted.Load(),
		ToBroker: m.toBroker.Load(), FromBroker: m.fromBroker.Load(), Logins: m.logins.Load(),
	}
	if err := m.monitorErr.Load(); err != nil {
		return t, fmt.Errorf("count the commands of Redis: %w", *err)
	}
	err := m.database.QueryRow(ctx, "select coalesce(sum(calls), 0)::bigint from pg_stat_statements(false)").Scan(&t.Statements)
	return t, err
}

// close waits for the proxy's connections, so the gateways must have ended.
func (m *meters) close() {
	_ = errors.Join(m.proxy.Close(), m.monitor.Close(), m.database.Close(context.Background())) // the measurement has ended
	m.running.Wait()
}
