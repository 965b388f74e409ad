package process

import "syscall"

// dieWithParent ends the command if the program is killed.
func dieWithParent(attr *syscall.SysProcAttr) { attr.Pdeathsig = syscall.SIGTERM }
