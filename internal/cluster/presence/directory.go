package presence

// Instance identifies a gateway process.
type Instance struct {
	// ID is random, and unique to the process.
	ID string
	// Name is the configured instance id.
	Name string
}

// Entry describes the holder of a name.
type Entry struct {
	SessionID string
	// Instance is the [Instance].ID of the holder's gateway.
	Instance string
	Epoch    uint64
	// Active reports that the session has started; see [Registry.Activate].
	Active bool
}

// Directory is this gateway's cache of all leases. It answers from memory. Implementations are safe
// for concurrent use.
type Directory interface {
	// Held reports whether a session holds name. certain reports that the answer was true at some
	// time within the last [MaxStaleness]. While the directory is uncertain, only this gateway's
	// own names count as held (delivery rule C7).
	Held(name string) (held, certain bool)
	// Lookup returns the holder of name.
	Lookup(name string) (Entry, bool)
	// Self returns this gateway.
	Self() Instance
	// Instances returns the live gateways, including this one. If certain is false, the list may be
	// outdated.
	Instances() (list []Instance, certain bool)
}
