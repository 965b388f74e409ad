// Package packages installs the gateway, the wheels and the Go SDK outside the checkout, in the
// ways that the docs describe, and runs a call with each. It also runs the projects of `gateway new`.
// Only the long tier needs the registries, for the dependencies of those projects.
package packages
