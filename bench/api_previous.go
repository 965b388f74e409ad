//go:build previous

package main

import "github.com/aether-gateway/gateway/client"

var resumable = []client.ServeOption{client.ServeResumable()}

const noRetention = 0
