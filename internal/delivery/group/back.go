package group

import (
	"slices"
	"time"
)

// Return takes a message back that a worker has not finished: it goes before what
// waits, when it is due. One that was handed out too often, or that finds no room,
// is not taken.
func (g *Group[T]) Return(m Returned[T]) Fate {
	switch {
	case m.Attempts >= g.opts.MaxAttempts:
		return Dead
	case len(g.back) >= g.opts.Returned:
		return Full
	}
	g.keep(m)
	return Waits
}

func (g *Group[T]) keep(m Returned[T]) {
	i, _ := slices.BinarySearchFunc(g.back, m.Due, func(a Returned[T], due time.Time) int {
		if a.Due.After(due) {
			return 1
		}
		return -1 // behind those that are due at the same time
	})
	g.back = slices.Insert(g.back, i, m)
}

// Dead reports whether a message was handed out as often as it may be.
func (g *Group[T]) Dead(attempts int) bool { return attempts >= g.opts.MaxAttempts }

// Due reports whether something that came back is to be handed out.
func (g *Group[T]) Due(now time.Time) bool { return len(g.back) > 0 && !g.back[0].Due.After(now) }

// Back returns what came back, in its order. The slice is the group's own.
func (g *Group[T]) Back() []Returned[T] { return g.back }

// Pop takes the first that came back.
func (g *Group[T]) Pop() Returned[T] {
	m := g.back[0]
	var zero Returned[T]
	g.back[0] = zero
	if g.back = g.back[1:]; len(g.back) == 0 {
		g.back = nil
	}
	return m
}

// Late takes what nobody has come for in time. The longest waiting need not be
// the first: they are in the order in which they are due.
func (g *Group[T]) Late(now time.Time) (late []Returned[T]) {
	g.back = slices.DeleteFunc(g.back, func(m Returned[T]) bool {
		over := now.After(m.Until)
		if over {
			late = append(late, m)
		}
		return over
	})
	return late
}

// TakeBack takes all that came back.
func (g *Group[T]) TakeBack() []Returned[T] {
	back := g.back
	g.back = nil
	return back
}
