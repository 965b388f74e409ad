//go:build integration

package handlers

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"time"
)

// node is a part of a generated handler; see execution.perform for the kinds.
type node struct {
	kind    string
	id      int
	takes   time.Duration
	flaky   bool // a step or a child fails the first time
	writes  bool // a step writes, or a child is relayed
	keyed   bool
	renamed bool // a step has another name, but the same side effect
	body    []node
}

func (n node) String() string {
	text := fmt.Sprint(n.kind, n.id)
	if slices.Contains([]string{"step", "child", "sleep", "timeout"}, n.kind) {
		text += fmt.Sprint(":", n.takes)
	}
	for i, set := range []bool{n.flaky, n.writes, n.keyed, n.renamed} {
		if set {
			text += []string{":flaky", ":writes", ":keyed", ":renamed"}[i]
		}
	}
	if len(n.body) > 0 {
		text += fmt.Sprint(n.body)
	}
	return text
}

var (
	leaves     = []string{"step", "step", "step", "child", "ask", "ask", "sleep", "write", "count"}
	composites = []string{"sequence", "loop", "if", "try", "all", "first", "first", "timeout", "goroutines"}
	durations  = []time.Duration{time.Millisecond, time.Millisecond, 30 * time.Millisecond, 300 * time.Millisecond, time.Second}
)

type generator struct {
	*rand.Rand
	nodes int
}

func pick[T any](r *rand.Rand, from []T) T { return from[r.IntN(len(from))] }

func (g *generator) program() node {
	return node{kind: "sequence", body: []node{g.node(3), g.node(2), g.node(0), g.node(0)}}
}

func (g *generator) node(depth int) node {
	g.nodes++
	n := node{kind: pick(g.Rand, leaves), id: g.nodes, takes: pick(g.Rand, durations)}
	if depth == 0 || g.IntN(4) == 0 {
		works := n.kind == "step" || n.kind == "child"
		n.flaky, n.writes, n.keyed = works && g.IntN(5) == 0, works && g.IntN(3) == 0, g.IntN(4) == 0
		return n
	}
	n.kind, n.body = pick(g.Rand, composites), []node{g.node(depth - 1), g.node(depth - 1)}
	return n
}

// mutate returns a program as a deploy leaves it: with one part inserted, removed, replaced or moved.
func (g *generator) mutate(n node) node {
	if len(n.body) == 0 {
		return g.node(0)
	}
	n.body = slices.Clone(n.body)
	switch i := g.IntN(len(n.body)); g.IntN(6) {
	case 0:
		n.body = slices.Insert(n.body, i, g.node(0))
	case 1:
		n.body[i] = node{kind: "sequence"}
	case 2:
		slices.Reverse(n.body)
	default:
		n.body[i] = g.mutate(n.body[i])
	}
	return n
}

// change returns a program with one of the changes that a strict handler must survive.
func (g *generator) change(n node) node {
	n.body = slices.Clone(n.body)
	i := g.IntN(len(n.body))
	switch kind := pick(g.Rand, []string{"rename", "rename", "drop", "move", "step", "write", "raise"}); {
	case kind == "rename":
		n.body[i] = n.body[i].withRenamedSteps()
	case len(n.body[i].body) > 0 && g.IntN(2) == 0:
		n.body[i] = g.change(n.body[i])
	case kind == "drop":
		n.body[i] = node{kind: "sequence", id: n.body[i].id}
	case kind == "move":
		n.body = append(n.body[1:], n.body[0])
	default:
		g.nodes++
		n.body[i] = node{kind: "sequence", id: n.body[i].id, body: []node{{kind: kind, id: g.nodes}, n.body[i]}}
	}
	return n
}

func (n node) withRenamedSteps() node {
	n.renamed, n.body = n.kind == "step", slices.Clone(n.body)
	for i, part := range n.body {
		n.body[i] = part.withRenamedSteps()
	}
	return n
}

// smaller returns the programs that lack one part.
func (n node) smaller() (all []node) {
	for i, part := range n.body {
		replacements := slices.Concat(part.body, part.smaller())
		if part.id != 0 {
			replacements = slices.Insert(replacements, 0, node{kind: "sequence"})
		}
		for _, replacement := range replacements {
			variant := n
			variant.body = slices.Clone(n.body)
			variant.body[i] = replacement
			all = append(all, variant)
		}
	}
	return all
}
