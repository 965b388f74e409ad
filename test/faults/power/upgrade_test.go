//go:build release && linux

package power

import (
	"slices"
	"syscall"
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

// The volume gets no preparation, as in docs/operate/upgrading.md. The gateways keep running, and all messages are unread.
func TestComposeUpgradesItsBroker(t *testing.T) {
	if *nextRabbitMQ == "" {
		t.Fatal("needs a second release of RabbitMQ in NEXT_RABBITMQ_PREFIX")
	}
	s := newStack(t, nil)
	s.boot()
	w, before := s.newWorkload(), s.rabbitmqctl("version")
	for range 5 { // enough for several segments
		w.during(func() {})
	}
	w.during(func() {
		s.stopBroker()
		s.rabbitMQ = *nextRabbitMQ
		s.startBroker()
		s.awaitHealth("rabbitmq")
	})
	after := s.rabbitmqctl("version")
	t.Logf("upgraded from %s to %s", before, after)
	if after == before {
		t.Error("the broker's release has not changed")
	}

	// The gateways now lose their caches, and the upgraded volume must still sync each write.
	w.during(s.cutSoon)
	s.boot()
	if lost := w.lost(); len(lost) > 0 {
		t.Errorf("lost: %s", lost)
	}
}

func (s *stack) rabbitmqctl(args ...string) string {
	// The shell finds the program on the container's PATH.
	return output(s.t, s.brokerCommand(append([]string{"sh", "-c", `rabbitmqctl "$@"`, "sh"}, args...)...))
}

func (s *stack) stopBroker() {
	must(s.t, syscall.Kill(s.brokerProcess(), syscall.SIGTERM))
	patience.Await(s.t, "the broker's end", s.broker.Ended)
	s.servers = slices.DeleteFunc(s.servers, func(server *testservices.Child) bool { return server == s.broker })
}
