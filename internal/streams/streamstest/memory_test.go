package streamstest_test

import (
	"testing"
	"testing/synctest"
	"time"

	"go.uber.org/goleak"

	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/streams/streamstest"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

func TestMemory(t *testing.T) {
	streamstest.Run(t, streamstest.Harness{New: func(_ *testing.T, partitions int) streamstest.Broker {
		m := streamstest.NewMemory(partitions)
		return streamstest.Broker{
			Open: func(*testing.T) streams.Driver { return m.Driver() },
			Faults: streamstest.Faults{
				Kill: func(*testing.T) {
					m.Refuse(true)
					m.Drop()
				},
				Restart:   func(*testing.T) { m.Refuse(false) },
				Stop:      func(*testing.T) { m.Stall(true) },
				Cont:      func(*testing.T) { m.Stall(false) },
				Blackhole: func(_ *testing.T, on bool) { m.Stall(on) },
			},
		}
	}})
}

func TestLoseSinceForgetsTheIDsOfLostEntries(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		m := streamstest.NewMemory(1)
		d := m.Driver()
		defer func() { _ = d.Close() }()
		open := func() streams.Producer {
			p, err := d.OpenProducer(t.Context(), 0, "p", func(uint64) {})
			if err != nil {
				t.Fatal(err)
			}
			return p
		}
		p, began := open(), time.Now()
		for id, text := range []string{"kept", "lost"} {
			if err := p.Send(uint64(id+1), []byte(text)); err != nil {
				t.Fatal(err)
			}
			time.Sleep(time.Second)
		}
		if lost := m.LoseSince(0, began); len(lost) != 1 || string(lost[0].Data) != "lost" || len(m.Entries(0)) != 1 {
			t.Errorf("lost %v, kept %v", lost, m.Entries(0))
		}
		<-p.Done()
		if last := open().LastID(); last != 1 {
			t.Errorf("the producer's last id is %d, want 1", last)
		}
	})
}
