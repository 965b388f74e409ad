// Package locate finds the status of a message on any gateway: stored, delivered, acknowledged,
// expired or rejected.
//
// It combines the log, the committed positions, the dead letters and the memory of the receiver's
// gateway. It keeps no state, and its callers check permissions.
package locate
