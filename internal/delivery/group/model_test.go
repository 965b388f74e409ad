package group

import (
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"testing"
	"time"
)

// modelRuns is how many seeds a model test takes, and how many random steps with
// each of them.
func modelRuns() (seeds uint64, steps int) {
	if os.Getenv("AETHER_TEST_LONG") != "" {
		return 5, 1_000_000
	}
	return 20, 3000
}

type modelWork struct {
	id, size, attempts int
	due, until         time.Time
}

// modelWorker is a worker of the real group, and of the model.
type modelWorker struct {
	credit int
	held   []modelWork
	got    []modelWork // handed out by the real group, not seen by the model yet
}

func (w *modelWorker) Load(int) (load int, willing bool) {
	return len(w.held), len(w.held) < w.credit
}

func (w *modelWorker) Give(item, attempts int) bool {
	w.got = append(w.got, modelWork{id: item, attempts: attempts})
	return true
}

type model struct {
	waiting, back []modelWork
	workers       []*modelWorker // who waits longest for a turn is first
	spoken        int
	ended         int // done, dead, or without room
}

func (m *model) bytes() (n int) {
	for _, w := range m.waiting {
		n += w.size
	}
	return n
}

// best is who is to get the next message, nil if nobody.
func (m *model) best() (best *modelWorker) {
	for _, w := range m.workers {
		if len(w.held) < w.credit && (best == nil || len(w.held) < len(best.held)) {
			best = w
		}
	}
	return best
}

// hand compares what the real group has handed out with what it should have.
func (m *model) hand(x modelWork, ok bool) error {
	best := m.best()
	if ok != (best != nil) {
		return fmt.Errorf("handed out %v, %d: %v", x.id, x.attempts, ok)
	}
	for _, w := range m.workers {
		want := 0
		if w == best {
			want = 1
		}
		if len(w.got) != want || want == 1 && (w.got[0].id != x.id || w.got[0].attempts != x.attempts) {
			return fmt.Errorf("%d, %d went to another, or changed: %+v", x.id, x.attempts, w.got)
		}
		w.got = nil
	}
	if best != nil {
		x.attempts++
		best.held = append(best.held, x)
		m.workers = append(slices.DeleteFunc(m.workers, func(o *modelWorker) bool { return o == best }), best)
	}
	return nil
}

// again gives a message back, in the real group as well.
func (m *model) again(g *Group[int], x modelWork, most int) error {
	want := Waits
	switch {
	case x.attempts >= 3:
		want, m.ended = Dead, m.ended+1
	case len(m.back) >= most:
		want, m.ended = Full, m.ended+1
	default:
		i := 0
		for i < len(m.back) && !m.back[i].due.After(x.due) {
			i++
		}
		m.back = slices.Insert(m.back, i, x)
	}
	if got := g.Return(Returned[int]{Item: x.id, Attempts: x.attempts, Due: x.due, Until: x.until}); got != want {
		return fmt.Errorf("%d came back: %d, want %d", x.id, got, want)
	}
	return nil
}

// run drives a group and the model by the same random steps on a virtual clock,
// and returns what differs. Each message is with one worker at most, always
// somewhere, and ends in the end. corrupt, if set, is called after each step.
func run(seed uint64, steps int, corrupt func(step int, g *Group[int])) error {
	rng := rand.New(rand.NewPCG(seed, 3))
	capacity, maxBytes, most := 2+rng.IntN(20), 50+rng.IntN(100), 1+rng.IntN(12)
	g := New[int](Options{Capacity: capacity, Bytes: maxBytes, Returned: most})
	m := &model{}
	now := time.Unix(1_700_000_000, 0)
	admitted := 0
	for step := range steps {
		wrong := func(format string, args ...any) error {
			return fmt.Errorf("step %d: "+format, append([]any{step}, args...)...)
		}
		some := func() *modelWorker { return m.workers[rng.IntN(len(m.workers))] }
		now = now.Add(time.Duration(rng.IntN(3)) * time.Second)
		isDue := len(m.back) > 0 && !m.back[0].due.After(now)
		switch k := rng.IntN(100); {
		case k < 35:
			size, n := rng.IntN(20), len(m.waiting)
			want := n == 0 || n < capacity+m.spoken && m.bytes()+size <= maxBytes
			if ok := g.Admit(admitted, size); ok != want {
				return wrong("admitted %v", ok)
			} else if ok {
				m.waiting = append(m.waiting, modelWork{id: admitted, size: size})
				admitted++
			}
		case len(m.workers) == 0 || k < 38 && len(m.workers) < 6:
			w := &modelWorker{credit: rng.IntN(5)}
			g.Join(w)
			m.workers = append(m.workers, w)
		case k < 40:
			w := some()
			g.Leave(w)
			m.workers = slices.DeleteFunc(m.workers, func(o *modelWorker) bool { return o == w })
			for _, x := range w.held {
				x.due, x.until = now, now.Add(10*time.Second)
				if err := m.again(g, x, most); err != nil {
					return wrong("%w", err)
				}
			}
		case k < 43:
			some().credit = rng.IntN(6)
			m.spoken = rng.IntN(10)
			g.Spoken(m.spoken)
		case k < 58:
			ok := g.Next(now)
			if len(m.waiting) == 0 || isDue {
				if ok {
					return wrong("something was handed out")
				}
				break
			}
			if err := m.hand(m.waiting[0], ok); err != nil {
				return wrong("%w", err)
			} else if ok {
				m.waiting = slices.Clone(m.waiting[1:])
			}
		case k < 70:
			if g.Due(now) != isDue {
				return wrong("due %v", !isDue)
			}
			if !isDue {
				break
			}
			x, back := m.back[0], g.Back()[0]
			if back.Item != x.id || back.Attempts != x.attempts {
				return wrong("%+v came back, not %+v", back, x)
			}
			ok := g.Give(back.Item, x.size, back.Attempts)
			if err := m.hand(x, ok); err != nil {
				return wrong("%w", err)
			} else if ok {
				g.Pop()
				m.back = slices.Clone(m.back[1:])
			}
		case k < 72:
			var want []modelWork
			m.back = slices.DeleteFunc(m.back, func(x modelWork) bool {
				late := now.After(x.until)
				if late {
					want = append(want, x)
				}
				return late
			})
			m.ended += len(want)
			if late := g.Late(now); !slices.EqualFunc(late, want, func(a Returned[int], b modelWork) bool { return a.Item == b.id }) {
				return wrong("late %+v, want %+v", late, want)
			}
		default:
			w := some()
			if len(w.held) == 0 {
				break
			}
			i := rng.IntN(len(w.held))
			x := w.held[i]
			w.held = slices.Delete(slices.Clone(w.held), i, i+1)
			if rng.IntN(3) > 0 {
				m.ended++
				break
			}
			x.due, x.until = now.Add(time.Duration(rng.IntN(5))*time.Second), now.Add(10*time.Second)
			if err := m.again(g, x, most); err != nil {
				return wrong("%w", err)
			}
		}
		if corrupt != nil {
			corrupt(step, g)
		}
		holding := 0
		for i, w := range m.workers {
			if holding += len(w.held); g.Workers()[i] != Worker[int](w) {
				return wrong("another is next")
			}
		}
		if g.Len() != len(m.waiting) || g.bytes != m.bytes() || len(g.Back()) != len(m.back) || len(g.Workers()) != len(m.workers) || g.Willing() != (m.best() != nil) {
			return wrong("%d wait (%d bytes), %d came back, %d workers", g.Len(), g.bytes, len(g.Back()), len(g.Workers()))
		}
		for i := range m.waiting {
			if id, size := g.At(i); *id != m.waiting[i].id || size != m.waiting[i].size {
				return wrong("%d waits in place %d", *id, i)
			}
		}
		if n := len(m.waiting) + len(m.back) + holding + m.ended; n != admitted {
			return wrong("%d messages of %d", n, admitted)
		}
	}
	return nil
}

// Who gets a message, how often, and where it is at each moment are what the
// obvious group says.
func TestModel(t *testing.T) {
	t.Parallel()
	seeds, steps := modelRuns()
	for seed := range seeds {
		if err := run(seed, steps, nil); err != nil {
			t.Errorf("seed %d: %v", seed, err)
		}
	}
}

// A defect of any part shows in the model test.
func TestModelFindsDefects(t *testing.T) {
	t.Parallel()
	defects := map[string]func(g *Group[int]) bool{
		"a message is lost": func(g *Group[int]) bool {
			return g.Len() > 0 && func() bool { g.Drop(1); return true }()
		},
		"a message is queued twice": func(g *Group[int]) bool {
			return g.Len() > 0 && func() bool { g.waiting.pushBack(*g.waiting.at(0)); return true }()
		},
		"two change places": func(g *Group[int]) bool {
			if g.Len() < 2 {
				return false
			}
			a, b := g.waiting.at(0), g.waiting.at(1)
			*a, *b = *b, *a
			return true
		},
		"bytes are not given back": func(g *Group[int]) bool { g.bytes++; return true },
		"a repeat is not told as one": func(g *Group[int]) bool {
			return len(g.back) > 0 && func() bool { g.back[0].Attempts = 0; return true }()
		},
		"what came back is lost": func(g *Group[int]) bool {
			return len(g.back) > 0 && func() bool { g.Pop(); return true }()
		},
		"what came back changes places": func(g *Group[int]) bool {
			if len(g.back) < 2 {
				return false
			}
			g.back[0], g.back[1] = g.back[1], g.back[0]
			return true
		},
		"somebody has left who has not": func(g *Group[int]) bool {
			return len(g.workers) > 1 && func() bool { g.Leave(g.workers[0]); return true }()
		},
		"the next in turn is forgotten": func(g *Group[int]) bool {
			return len(g.workers) > 1 && func() bool { g.workers[0], g.workers[1] = g.workers[1], g.workers[0]; return true }()
		},
	}
	for name, defect := range defects {
		found := false
		for seed := uint64(0); seed < 10 && !found; seed++ {
			done := false
			err := run(seed, 1000, func(step int, g *Group[int]) {
				if step > 100 && step%7 == 0 {
					done = defect(g) || done
				}
			})
			found = done && err != nil
		}
		if !found {
			t.Errorf("not found: %s", name)
		}
	}
}
