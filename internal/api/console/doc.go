// Package console serves the web console for operators and users, and exchanges a browser's sign-in
// code for credentials.
//
// The page is built from web/console into assets/, which is committed, so that the gateway builds
// without Node. The page does everything else over gRPC-Web, with the signed-in user's permissions.
// This package takes no part in that and keeps no session.
//
// A view's URL has its filters, but no credential. An action applies only to what the page has shown, so a purge spares
// the messages that arrive while its dialog is open. Cancel also ends a call's detached children. A viewer has only the
// views Calls and Usage. Sign out ends the sign-in in all of a person's tabs and discards their drafts, but does not
// sign her out at her identity provider.
package console
