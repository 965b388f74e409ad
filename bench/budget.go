package main

import "slices"

// shorten gives some systems fewer rounds in a run of all cells. They are far from the gateway on RabbitMQ,
// so that noise does not change their message.
func (c *cell) shorten() {
	c.minor = []string{nameLimit, nameClaim, nameGraph, nameDBOS, nameJetStreamSync, nameRelaySQLite, nameHTTPTwo, nameHTTPTwoJoin, namePrepared}
	if c.subject() == nameRabbitMQ {
		c.minor = append(c.minor, nameEmbedded)
	}
	switch c.Name {
	case cellReturn, cellReturn10x: // their last round checks the messages of all rounds
		c.minor = nil
	case cellEarlyTurn, cellLateTurn: // each round has other turns
		c.minor = nil
	case cellSynced: // its targets refer to the synced JetStream
		c.minor = nil
	case cellSmall, cellFleet, cellSenders4, cellSenders32, cellConnections32:
		c.minor = append(c.minor, nameJetStream, nameRelayStream)
	case cellLarge, cellDialogue: // their targets refer to the limit
		c.minor = append(c.minor, nameJetStream)
	}
}

func (c cell) hasRelease() bool { return slices.Contains(c.Systems, nameRelease) }

func (c cell) withoutRelease() cell {
	c.Systems = slices.DeleteFunc(slices.Clone(c.Systems), func(name string) bool { return name == nameRelease })
	return c
}
