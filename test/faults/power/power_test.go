//go:build release && linux

package power

import (
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

func TestOneServerLosesNothing(t *testing.T) {
	m := newMachine(t)
	program := testservices.Gateway(t)
	output(t, testservices.Command(m.disk, nil, program, "init", "prod", "--public-url", "http://127.0.0.1:8080", "--user-agent", "*::*"))
	gateway := func(args ...string) *exec.Cmd {
		return testservices.Command(m.disk, []string{"AETHER_CONFIG=prod/gateway.yaml"}, program, args...)
	}
	boot := func() {
		m.start(gateway("serve"))
		m.await("the gateway's readiness", func() bool { return testservices.Ready("127.0.0.1:8080", time.Second) })
	}

	t.Log("cut 1: at the first start")
	m.start(gateway("serve"))
	m.cutWhenCreated(m.disk + "/prod/data/aether.db")
	boot()
	w := newWorkload(m, gateway, "127.0.0.1:50051", "127.0.0.1:50051")
	for n := 2; n <= *cuts; n++ {
		t.Logf("cut %d: under load", n)
		w.during(m.cutSoon)
		boot()
	}
	if lost := w.lost(); len(lost) > 0 {
		t.Errorf("lost: %s", lost)
	}
}

func TestComposeLosesNothing(t *testing.T) {
	s := newStack(t, nil)
	t.Log("cut 1: at the first start")
	s.startServers()
	s.cutWhenCreated(s.volume("rabbitmq") + "/.erlang.cookie")
	s.boot()
	w := s.newWorkload()
	for n := 2; n <= *cuts; n++ {
		if n%3 == 2 {
			t.Logf("cut %d: at a new segment", n)
			w.during(s.cutAtNewSegment)
		} else {
			t.Logf("cut %d: under load", n)
			w.during(s.cutSoon)
		}
		s.boot()
	}
	if lost := w.lost(); len(lost) > 0 {
		t.Errorf("lost: %s", lost)
	}
}

// This is the control of the test above: the same workload and cut do find a loss.
func TestComposeLosesMessagesWithoutSync(t *testing.T) {
	s := newStack(t, map[string]string{"AETHER_BROKER_SYNC": "off"})
	s.boot()
	w := s.newWorkload()
	run(t, "sync", "-f", s.disk) // as if the stack had run for some time
	w.during(s.cutSoon)
	s.boot()
	if len(w.lost()) == 0 {
		t.Error("the cut has lost nothing")
	}
}

func (m *machine) cutSoon() {
	time.Sleep(rand.N(2 * time.Second))
	m.cut()
}

func (m *machine) cutWhenCreated(path string) {
	m.await("the creation of "+path, func() bool { return sizeOf(path) >= 0 })
	m.cut()
}

// cutAtNewSegment cuts between the broker's first write to a segment and the write to its index.
// It freezes the broker when it sees that state, and waits for the next segment if it was too late.
func (s *stack) cutAtNewSegment() {
	t := s.t
	broker := s.brokerProcess()
	streams, err := filepath.Glob(s.volume("rabbitmq") + "/mnesia/*/stream/*")
	must(t, err)
	for wait := patience.Begin(); !wait.Expired(); time.Sleep(200 * time.Microsecond) {
		for _, stream := range streams {
			if !endsUnindexed(stream) {
				continue
			}
			testservices.Freeze(t, broker)
			if !endsUnindexed(stream) {
				must(t, syscall.Kill(broker, syscall.SIGCONT))
				continue
			}
			s.cut()
			if !endsUnindexed(stream) {
				t.Error("the new segment has not reached the disk")
			}
			return
		}
	}
	t.Fatal("found no new segment without an index record")
}

// endsUnindexed reports whether a stream has begun another segment, which has data but no index record.
func endsUnindexed(stream string) bool {
	const headerBytes = 8
	indexes, _ := filepath.Glob(stream + "/*.index")
	if len(indexes) < 2 {
		return false
	}
	newest := strings.TrimSuffix(indexes[len(indexes)-1], ".index")
	return sizeOf(newest+".segment") > headerBytes && sizeOf(newest+".index") == headerBytes
}

// sizeOf returns -1 for a missing file.
func sizeOf(path string) int64 {
	info, err := os.Stat(path)
	if err != nil {
		return -1
	}
	return info.Size()
}
