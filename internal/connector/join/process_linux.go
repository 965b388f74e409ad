package join

import "syscall"

// dieWithParent ends the command if the connector is killed.
func dieWithParent(attr *syscall.SysProcAttr) { attr.Pdeathsig = syscall.SIGTERM }
