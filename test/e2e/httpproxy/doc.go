// Package httpproxy tests the HTTP proxy and `gateway join` through the Go SDK, the base protocol and
// the gateway program, on one gateway and on two.
package httpproxy
