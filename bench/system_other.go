//go:build !linux

package main

import (
	"errors"
	"syscall"
	"time"
)

// dieWithParent returns no attributes, because only Linux has a parent-death signal.
func dieWithParent() *syscall.SysProcAttr { return nil }

// cpuTime fails, because only Linux has a clock for another process.
func cpuTime(int) (time.Duration, error) { return 0, errors.ErrUnsupported }
