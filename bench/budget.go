package main

import "slices"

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
