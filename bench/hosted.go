//go:build !previous

package main

import adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"

func hostedImplementation() *adminv1.Implementation {
	return &adminv1.Implementation{Implementation: implementation, Hosted: true}
}
