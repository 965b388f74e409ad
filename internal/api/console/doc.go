// Package console serves the web console for operators and users, and exchanges a browser's sign-in
// code for credentials.
//
// The page is built from web/console into assets/, which is committed, so that the gateway builds
// without Node. The page does everything else over gRPC-Web, with the signed-in user's permissions.
// This package takes no part in that and keeps no session.
package console
