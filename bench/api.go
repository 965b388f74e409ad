//go:build !previous

package main

import "github.com/aether-gateway/gateway/client"

func setRecover(o *client.Options, on bool) { o.Recover = on }
