package usage

// Cut is a moment in the traffic of all workspaces. It does not change.
type Cut map[*total]int64

// Cut returns the present moment. Every message before it has been passed to [Partition.Add].
func (u *Usage) Cut() Cut {
	u.mu.RLock()
	defer u.mu.RUnlock()
	cut := make(Cut, len(u.totals))
	for _, t := range u.totals {
		cut[t] = t.arrived.Load()
	}
	return cut
}

// Since returns the bytes that a workspace has added to the log after a cut, or has in flight from this gateway.
func (u *Usage) Since(cut Cut, workspace string) int64 {
	t := u.totalOf(workspace)
	if t == nil {
		return 0
	}
	return t.inFlight.Load() + t.arrived.Load() - cut[t]
}
