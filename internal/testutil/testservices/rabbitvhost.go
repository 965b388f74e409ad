package testservices

import (
	"fmt"
	"testing"
)

// VirtualHost creates an empty virtual host on this node. The end of the test
// deletes it with its streams.
func (b *Broker) VirtualHost(tb testing.TB) *VirtualHost {
	tb.Helper()
	v := &VirtualHost{tb: tb, broker: b, name: fmt.Sprint("test", virtualHosts.Add(1))}
	b.eval(tb, `rabbit_vhost:add(<<%q>>, <<"guest">>)`, v.name)
	tb.Cleanup(func() { b.eval(tb, `rabbit_vhost:delete(<<%q>>, <<"guest">>)`, v.name) })
	v.Permit(".*")
	return v
}
