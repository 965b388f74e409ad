package deadletter_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/aether-gateway/gateway/internal/router/deadletter"
)

// model is the queue as a plain list.
type model struct {
	w         *world
	random    *rand.Rand
	gateways  []*gateway
	positions []uint64 // of the listed dead letters, in order
	ids       []string
	written   int
}

func (m *model) anyGateway() *gateway { return m.gateways[m.random.IntN(len(m.gateways))] }

func (m *model) remove(i, j int) {
	m.positions, m.ids = slices.Delete(m.positions, i, j), slices.Delete(m.ids, i, j)
}

// write stores an entry of one to four dead letters, and sometimes a record that cannot be decoded.
func (m *model) write() {
	var records []*message
	for range 1 + m.random.IntN(4) {
		if m.random.IntN(5) == 0 {
			records = append(records, nil)
		}
		m.written++
		records = append(records, letter(fmt.Sprint(m.written)))
	}
	for i, position := range m.w.write(records...) {
		if records[i] != nil {
			m.positions, m.ids = append(m.positions, position), append(m.ids, records[i].GetMessageId())
		}
	}
}

func (m *model) step() {
	if len(m.ids) == 0 {
		m.write()
		return
	}
	i := m.random.IntN(len(m.ids))
	switch m.random.IntN(8) {
	case 0:
		j := min(i+1+m.random.IntN(3), len(m.ids))
		m.w.want("the purged dead letters", m.anyGateway().purge(m.positions[i], m.positions[j-1]), j-i)
		m.remove(i, j)
	case 1:
		m.anyGateway().replay(m.positions[i])
		m.remove(i, i+1)
	case 2:
		m.anyGateway().count()
		m.w.trim(m.positions[i])
	case 3:
		m.gateways[0] = m.w.start()
	default:
		m.write()
	}
}

func pagesOf(ids []string, limit int) [][]string {
	if len(ids) == 0 {
		return [][]string{nil}
	}
	return slices.Collect(slices.Chunk(ids, limit))
}

func (m *model) check() {
	g, limit := m.anyGateway(), 1+m.random.IntN(5)
	switch m.random.IntN(3) {
	case 0:
		m.w.want("the count", g.count(), len(m.ids))
	case 1:
		m.w.want("the pages", g.oldestFirst(limit, deadletter.Filter{}), pagesOf(m.ids, limit))
	default:
		m.w.want("the pages, newest first", g.newestFirst(limit, deadletter.Filter{}), pagesOf(reversed(m.ids), limit))
	}
}

func TestGatewaysAgreeWithAPlainList(t *testing.T) {
	seeds := map[string]uint64{}
	for seed := range uint64(10) {
		seeds[fmt.Sprint("seed ", seed)] = seed
	}
	eachCase(t, seeds, func(w *world, g *gateway, seed uint64) {
		m := &model{w: w, random: rand.New(rand.NewPCG(seed, 1)), gateways: []*gateway{g, w.start(), w.start()}}
		for i := 0; i < 40 && !w.t.Failed(); i++ {
			m.step()
			m.check()
		}
	})
}
