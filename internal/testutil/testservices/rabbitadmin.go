package testservices

import (
	"fmt"
	"os/exec"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
)

// eval evaluates Erlang expressions on the node; the last one must yield ok. It
// uses erl_call, a C program, because rabbitmqctl starts a VM for each command.
func (b *Broker) eval(tb testing.TB, format string, args ...any) {
	tb.Helper()
	expressions := fmt.Sprintf(format, args...)
	bin, err := erlangBin()
	if err != nil {
		tb.Fatalf("testservices: RabbitMQ: %v", err)
	}
	cmd := exec.Command(filepath.Join(bin, "erl_call"), "-address", loopback(b.distPort), "-c", b.cookie, "-R", "-e")
	cmd.Env = b.env()
	cmd.Stdin = strings.NewReader(expressions + ".\n")
	if out, err := cmd.CombinedOutput(); err != nil || strings.TrimSpace(string(out)) != "{ok, ok}" {
		tb.Fatalf("testservices: RabbitMQ: %s: %v\n%s", expressions, err, out)
	}
}

// DiskAlarm raises or clears the node's disk alarm. While it is raised, the node
// accepts nothing from producers.
func (b *Broker) DiskAlarm(on bool) {
	b.own().Helper()
	limit := "50MB"
	if on {
		limit = "1000000GB"
	}
	b.eval(b.tb, `rabbit_disk_monitor:set_disk_free_limit(%q)`, limit)
}

// VirtualHost is one test's namespace on the shared RabbitMQ node. A deployment
// in it has streams of its own, without the seconds that a node takes to start.
// Its methods are for the test's own goroutine.
type VirtualHost struct {
	tb     testing.TB
	broker *Broker
	name   string
}

var virtualHosts atomic.Int64

// NewVirtualHost creates an empty virtual host on the node that [RabbitMQ]
// returns. It lives as long as that node.
func NewVirtualHost(tb testing.TB) *VirtualHost {
	tb.Helper()
	v := &VirtualHost{tb: tb, broker: RabbitMQ(tb), name: fmt.Sprint("test", virtualHosts.Add(1))}
	v.broker.eval(tb, `rabbit_vhost:add(<<%q>>, <<"guest">>)`, v.name)
	v.Permit(".*")
	return v
}

// URL returns the address for a stream client.
func (v *VirtualHost) URL() string { return v.URLAt(v.Addr()) }

// URLAt returns the address for a stream client that connects through a proxy.
func (v *VirtualHost) URLAt(proxy string) string {
	return fmt.Sprintf("rabbitmq-stream://guest:guest@%s/%s", proxy, v.name)
}

// Addr returns the host and port of the node's stream protocol.
func (v *VirtualHost) Addr() string { return loopback(v.broker.streamPort) }

// Permit lets guest write only to streams whose names match an Erlang regular
// expression. Producers that are already open are not affected.
func (v *VirtualHost) Permit(write string) {
	v.tb.Helper()
	v.broker.eval(v.tb, `rabbit_auth_backend_internal:set_permissions(<<"guest">>, <<%q>>, <<".*">>, <<%q>>, <<".*">>, <<"guest">>)`, v.name, write)
}

// DeleteStream deletes a stream and its contents.
func (v *VirtualHost) DeleteStream(name string) {
	v.tb.Helper()
	v.broker.eval(v.tb, `{ok, _} = rabbit_stream_manager:delete(<<%q>>, <<%q>>, <<"guest">>), ok`, v.name, name)
}

// CreateStream creates a stream that does not exist.
func (v *VirtualHost) CreateStream(name string) {
	v.tb.Helper()
	v.broker.eval(v.tb, `{ok, _} = rabbit_stream_manager:create(<<%q>>, <<%q>>, #{}, <<"guest">>), ok`, v.name, name)
}

// UserURL creates a user with all rights on the virtual host, and returns the user's URL without
// the password.
func (v *VirtualHost) UserURL(password string) string {
	v.tb.Helper()
	v.broker.eval(v.tb, `ok = rabbit_auth_backend_internal:add_user(<<%[1]q>>, binary:decode_hex(<<"%[2]x">>), <<"guest">>),
		rabbit_auth_backend_internal:set_permissions(<<%[1]q>>, <<%[1]q>>, <<".*">>, <<".*">>, <<".*">>, <<"guest">>)`, v.name, password)
	return fmt.Sprintf("rabbitmq-stream://%s@%s/%[1]s", v.name, v.Addr())
}
