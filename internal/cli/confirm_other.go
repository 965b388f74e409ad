//go:build !unix

package cli

// inScript is always true on systems that cannot distinguish a script from a user, because a script
// must never be prompted.
func inScript() bool { return true }
