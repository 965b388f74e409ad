//go:build previous

package main

import "github.com/aether-gateway/gateway/client"

// setRecover does nothing, because the previous release lacks the option. It does not run [cellCrowdRecover].
func setRecover(*client.Options, bool) {}
