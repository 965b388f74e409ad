// Package demo shows the gateway's main job in a terminal. A user calls an agent, disconnects
// in mid-answer, and reads the stored answer. A planner calls a sub-agent, and is replaced while
// the user decides on that agent's question. The user then exchanges messages with an agent, which
// goes offline and receives its backlog in order when it reconnects. A forbidden send is denied.
//
// The demo uses only the public SDK. Every line that it prints comes from an observed [Event], and
// each scene ends with a verdict computed from those. [Run] returns the events for tests.
// Afterwards [Stay] keeps the agent connected.
package demo
