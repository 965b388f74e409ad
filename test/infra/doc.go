// Package infra tests the built gateway with servers as people run them in
// production: replicas, poolers, TLS, access control and reverse proxies.
// Its tests call testtier.Infra, so only make test-infra runs them.
package infra
