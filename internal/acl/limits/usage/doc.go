// Package usage counts the bytes that each workspace has in the log. The storage quota uses the
// bytes since the last count of unfinished messages, or all bytes while it falls back to the whole log.
//
// The tail of every gateway reads the whole log and calls [Partition.Add], so all gateways reach
// the same counts without communicating. The counts are grouped in time slots, which are dropped as
// retention removes their entries. [Usage.Run] saves them to the store periodically, so a starting
// gateway need not read the old log. The package rejects nothing itself.
package usage
