// Package demo shows the gateway's main job in a terminal. An agent and a user exchange messages.
// The agent goes offline, and receives its backlog in order when it reconnects. A forbidden send is
// denied.
//
// The demo uses only the public SDK. Every line that it prints comes from an observed [Event], and
// each scene ends with a verdict computed from those. [Run] returns the events for tests.
// Afterwards [Stay] keeps the agent connected.
package demo
