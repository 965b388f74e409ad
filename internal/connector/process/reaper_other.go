//go:build !linux

package process

import "errors"

// InheritsOrphans is false, because only Linux runs this program as a container's first process.
func InheritsOrphans() bool { return false }

// RunAsReaper is not supported here.
func RunAsReaper() (code int, err error) { return 0, errors.ErrUnsupported }
