// Package mainjob tests the gateway's main job through the built program, in `gateway dev`: messages,
// permissions, pools, launches, tasks, a browser's protocol, and a call that survives a crash.
//
// It is part of `make test`, so its normal form needs only Go, and runs for an ordinary user on Linux and macOS.
package mainjob
