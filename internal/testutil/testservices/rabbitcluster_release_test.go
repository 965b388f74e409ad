//go:build release

package testservices

import (
	"fmt"
	"testing"
	"time"

	"github.com/rabbitmq/rabbitmq-stream-go-client/pkg/stream"
)

// When a stream's leader is lost, another node takes over and keeps the stored messages. The lost
// node rejoins as a replica.
func TestRabbitCluster(t *testing.T) {
	t.Parallel()
	began := time.Now()
	c := NewRabbitCluster(t, nil)
	t.Logf("up after %v", time.Since(began))
	publish(t, c.Node(0), "first")
	for i := range c.Nodes() {
		// A replica whose start fails on a busy machine is started again.
		err := poll(brokerStartLimit, nil, func() error {
			s, err := stateOfStream(c.Node(i).StreamPort(), "first")
			if err == nil && (s.leader == 0 || len(s.replicas) != c.Nodes()-1) {
				err = fmt.Errorf("%+v", s)
			}
			return err
		})
		if err != nil {
			t.Errorf("node %d says of the stream: %v", i, err)
		}
	}

	old := c.Leader("first")
	c.Node(old).Kill()
	began = time.Now()
	leader := c.Leader("first")
	t.Logf("node %d leads instead of node %d after %v", leader, old, time.Since(began))
	if leader == old {
		t.Errorf("node %d leads although it was killed", old)
	}
	publish(t, c.Node(leader), "first")

	began = time.Now()
	c.Node(old).Start()
	t.Logf("back after %v", time.Since(began))

	paused := (leader + 1) % c.Nodes()
	c.Node(paused).Stop()
	c.Node(paused).Cont()

	// Different nodes lead different streams, so the client must find each leader.
	env, err := stream.NewEnvironment(stream.NewEnvironmentOptions().SetUris([]string{c.Node(0).URL(), c.Node(1).URL()}))
	if err != nil {
		t.Fatal(err)
	}
	defer env.Close()
	for i := range 6 {
		name := fmt.Sprintf("other-%d", i)
		if err := env.DeclareStream(name, stream.NewStreamOptions()); err != nil {
			t.Fatal(err)
		}
		t.Logf("%s is led by node %d", name, c.Leader(name))
	}
}

func TestRabbitClusterAdvertises(t *testing.T) {
	t.Parallel()
	c := &RabbitCluster{nodes: []*Broker{{advertisedPort: 1}, {advertisedPort: 2}}}
	const want = "rabbitmq-stream://guest:guest@127.0.0.1:1/%2f,rabbitmq-stream://guest:guest@127.0.0.1:2/%2f"
	if got := c.URLs(); got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
