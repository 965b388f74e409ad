// Package packages installs the gateway, the wheels and the Go SDK outside the checkout, in the
// ways that the docs describe, and runs a call with each. It needs no network.
package packages
