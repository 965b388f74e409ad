// Package faultproxy is a TCP proxy on 127.0.0.1 with faults that a test can switch on and off at
// any time. It can cut, refuse, black-hole and delay connections.
//
// Only tests import this package. It imports nothing of the gateway.
package faultproxy
