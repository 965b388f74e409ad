//go:build !previous

package main

import "github.com/aether-gateway/gateway/client"

// useTool has a name that the previous release lacks. api_previous.go has its counterpart.
var useTool = (*client.Call).Tool
