package main

import (
	"slices"
	"time"
)

// runBudget is the time of a run of all cells. On a slow machine, the last cells do without the
// previous release, so that all other figures are complete by then.
const runBudget = 32 * time.Minute

// shorten gives some systems only one round in a run of all cells.
func (c *cell) shorten() {
	// These baselines are far from the gateway, so that noise does not change their message.
	c.once = []string{nameLimit, nameClaim, nameGraph, nameDBOS, nameJetStreamSync}
	if c.Name != cellDialogue { // its target refers to them
		c.once = append(c.once, nameRelayStream, nameRelaySQLite)
	}
	if slices.Contains(namesOf(pythonWorks), c.Name) {
		c.once = append(c.once, nameEmbedded)
	}
	// These cells are slow, and either have a fixed rate or resemble another cell.
	if slices.Contains([]string{cellFarTurns, cellPacedTurns, cellPaced, cellTwo, cellForeign, "token-1", "token-200", "steps", "python-calls"}, c.Name) {
		c.once = append(c.once, nameRelease)
	}
}

func (c cell) hasRelease() bool { return slices.Contains(c.Systems, nameRelease) }

func (c cell) withoutRelease() cell {
	c.Systems = slices.DeleteFunc(slices.Clone(c.Systems), func(name string) bool { return name == nameRelease })
	return c
}

// setDeadlines gives each cell the latest start that leaves time for the previous release in it, and
// for the other systems in all later cells.
func setDeadlines(cells []cell, rounds int, end time.Time) {
	for i, c := range slices.Backward(cells) {
		cells[i].releaseUntil = end.Add(-duration([]cell{c}, rounds))
		end = end.Add(-duration([]cell{c.withoutRelease()}, rounds))
	}
}
