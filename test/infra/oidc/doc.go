// Package oidc tests the built gateway with a real OpenID Connect provider, the
// npm package oidc-provider. `make check` runs that test, and the release check also plays the tutorial's application in Chromium.
package oidc
