// Package demo shows the gateway's main job in a terminal. A user exchanges messages with an agent, and a
// forbidden send is denied. The agent goes offline, and receives its backlog in order when it reconnects.
// A message launches another agent, whose task reports its progress. The user then calls a planner,
// which is replaced while she decides on a sub-agent's question.
//
// Its clients use only the public SDK. Every line that it prints comes from an observed [Event], and
// each scene ends with a verdict computed from those. [Run] returns the events for tests.
// Afterwards [Stay] keeps the agent connected.
package demo
