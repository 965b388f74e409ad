// Package trees tests resumable calls and their trees through the Go SDK, in virtual time and with the
// default settings: their questions, their limits, and a database that loses commits.
package trees
