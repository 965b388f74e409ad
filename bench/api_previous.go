//go:build previous

package main

import (
	"context"
	"errors"

	"github.com/aether-gateway/gateway/client"
)

// useTool is never called, because the previous release runs only the request to the URL.
func useTool(*client.Call, context.Context, string, string, any) ([]byte, error) {
	return nil, errors.ErrUnsupported
}
