//go:build !previous

package main

import (
	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/store"
)

// These values use names that the previous release lacks. api_previous.go has their counterparts.
var (
	resumable   = []client.ServeOption{client.ServeResumable(), client.ServeStrict()}
	noRetention = store.Retention{}
)
