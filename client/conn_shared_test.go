package client

import "testing"

func TestAConnectionOnWhichASessionHasFailedGetsNoFurtherOne(t *testing.T) {
	t.Parallel()
	var shared Connections
	take := func(addr string) *connection {
		c, err := shared.take(addr, &Options{})
		if err != nil {
			t.Fatal(err)
		}
		return c
	}
	staying, closing, failing, elsewhere := take("127.0.0.1:1"), take("127.0.0.1:1"), take("127.0.0.1:1"), take("127.0.0.1:2")
	if closing != staying || elsewhere == staying {
		t.Error("the sessions of one address, and only those, must share a connection")
	}
	closing.release(nil)
	afterClose := take("127.0.0.1:1")
	failing.release(broken("no data from the gateway"))
	afterFailure := take("127.0.0.1:1")
	if afterClose != staying || afterFailure == staying {
		t.Error("a failure, and only a failure, must replace the connection")
	}
	for _, c := range []*connection{staying, afterClose, afterFailure, elsewhere} {
		c.release(nil)
	}
	if len(shared.usable) > 0 {
		t.Errorf("%d connections have outlived their sessions", len(shared.usable))
	}
}
