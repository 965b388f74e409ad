// Package oidc tests the built gateway with a real OpenID Connect provider, the
// npm package oidc-provider. `make test-infra` runs it.
package oidc
