// Package session serves the connected principals of one gateway. [Manager.Serve] takes a stream
// through these stages:
//
//   - The handshake reads the init frame, authenticates the client, takes the identity's lease and
//     subscribes to its addresses (handshake.go).
//   - The receive loop passes each frame to its handler (frame.go), which is in a file frame_*.go and
//     calls the router or a service. Requests that need the store run beside the loop
//     (work.go, concurrent.go).
//   - The pump writes the frames of the session's mailbox and of its HTTP calls ([Session.pump]).
//     The frames that a client has not read count against the memory of its caller (unread.go). The
//     caller is the credential or user of the session, which may have other sessions too.
//   - The teardown commits the positions, and releases the lease and the session's tasks
//     ([Session.tearDown]).
//
// The package decides who may stay connected. It ends a session whose credential expires or is
// revoked, whose lease is lost, or whose user loses the workspace. It also checks the permissions
// for workspace switches and status queries. The router and the services check all other requests.
//
// It has no storage of its own, but the handshake records memberships and cards through other
// packages. It reads and writes only through [Stream], which package server implements for gRPC and
// gRPC-Web. A browser's frames arrive as separate HTTP requests, called uploads (upload.go).
//
// Comments cite the delivery rules, such as L4 and S7, which packages presence and router list.
//
// # Unknown fields
//
// A request with a field that the gateway does not implement is rejected (unknown.go). The field is ignored instead if
// its number is 50 or higher, if its value is zero or empty, or if it is part of init or of an HTTP response.
package session
