// Package topology holds the declared topics and routes: the bounds and policies of each topic's
// queues, and which messages are forwarded where.
//
// It checks the declarations and looks them up by address. [Infer] derives a topic's mode from its
// readers. A policy that the mode cannot keep is a [Fault], and so is a cycle of routes. Package
// config reads the declarations, and package forward runs the routes.
package topology
