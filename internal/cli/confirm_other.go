//go:build !unix

package cli

// inScript is true where a script cannot be told from a user, because a script must get no question.
func inScript() bool { return true }
