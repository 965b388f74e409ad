// Package legacy is a client of the base protocol, for tests. Like a client that predates the
// gateway's extensions, it knows no field with a number of 100 or more.
//
// Its descriptors are the generated ones without the extensions, so everything beyond the base
// protocol arrives as unknown fields, which Recv reports. A test can thus assert that such a client
// is served, and which extension fields still reach it.
//
// The package is not part of the gateway or of the SDK. It neither reconnects nor acknowledges, and
// it panics if asked to build a frame with a field that the base protocol lacks.
package legacy
