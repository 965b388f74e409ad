//go:build previous

package main

import adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"

// hostedImplementation only lets the workloads compile on the previous release, which runs no cell with a host.
func hostedImplementation() *adminv1.Implementation { return nil }
