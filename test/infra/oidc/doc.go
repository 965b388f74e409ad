// Package oidc tests the built gateway with a real OpenID Connect provider, the
// npm package oidc-provider. It also plays the tutorial's application in Chromium. `make check` runs it.
package oidc
