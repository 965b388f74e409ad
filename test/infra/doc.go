// Package infra tests the built gateway with servers as people run them in
// production: replicas, poolers, TLS, access control and reverse proxies.
// CI runs its tests that call testtier.Setup, and the release tier runs all of them.
package infra
