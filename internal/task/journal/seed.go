package journal

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
)

// DeriveSeed returns the key seed of a call from that of its parent or predecessor, and from what identifies it
// there. A change would repeat the side effects of a child that a failover has lost.
func DeriveSeed(from string, identity ...string) string {
	h := sha256.New()
	for _, part := range append([]string{from}, identity...) {
		fmt.Fprintf(h, "%d %s", len(part), part)
	}
	return hex.EncodeToString(h.Sum(nil)[:digestSize])
}
