package diagnostic

// Limit is the bound for a text that travels in a payload of at most maxPayload
// bytes: a quarter of the payload, and at most [MaxReason].
func Limit(maxPayload int) int { return min(max(maxPayload/4, 2*len(Mark)), MaxReason) }
