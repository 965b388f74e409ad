//go:build unix && !linux

package join

import "syscall"

// dieWithParent has no equivalent here: the command outlives a killed connector.
func dieWithParent(*syscall.SysProcAttr) {}
