// Package infra tests the built gateway with servers as people run them in
// production: replicas, poolers, TLS, access control and reverse proxies.
// `make release-check PART=infra` runs its tests.
package infra
