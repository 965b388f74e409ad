// Package versionzero lets this module's own resumable handlers begin calls of version 0, which are not strict. The
// MCP connector depends on those rules, and tests begin such calls to check that the open calls of older SDKs finish.
// Programs outside the module cannot import it.
package versionzero

import "context"

type key struct{}

// With returns a context for Serve, whose resumable handler then begins calls of version 0.
func With(ctx context.Context) context.Context { return context.WithValue(ctx, key{}, true) }

// In reports whether ctx derives from a result of [With].
func In(ctx context.Context) bool { return ctx.Value(key{}) != nil }
