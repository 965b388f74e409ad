//go:build unix && !linux

package process

import "syscall"

// dieWithParent has no equivalent here: the command outlives a killed program.
func dieWithParent(*syscall.SysProcAttr) {}
