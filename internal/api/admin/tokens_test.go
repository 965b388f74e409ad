package admin

import (
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/auth/trust"
	"github.com/aether-gateway/gateway/internal/store"
)

// FuzzPageTokens checks that any page token either round-trips or is rejected.
func FuzzPageTokens(f *testing.F) {
	at := time.UnixMilli(1_800_000_000_000)
	for _, s := range []string{
		"", "%", "AAAA", "1.", ".x", "99999999999999999999.x", auditToken(store.AuditKey{At: at, Origin: "a", Seq: 1<<64 - 1}),
		keyToken(&trust.Key{ID: "id", CreatedAt: at}),
	} {
		f.Add(s)
	}
	f.Fuzz(func(t *testing.T, token string) {
		if k, err := parseAuditToken(token); err == nil {
			if again, err := parseAuditToken(auditToken(k)); err != nil || !again.At.Equal(k.At) || again.Origin != k.Origin || again.Seq != k.Seq {
				t.Errorf("%q: %+v, then %+v, %v", token, k, again, err)
			}
		}
		if p, err := parseKeyToken(token); err == nil && token != "" {
			again, err := parseKeyToken(keyToken(&trust.Key{ID: p.ID, CreatedAt: p.CreatedAt}))
			if err != nil || !again.CreatedAt.Equal(p.CreatedAt) || again.ID != p.ID {
				t.Errorf("%q: %+v, then %+v, %v", token, p, again, err)
			}
		}
	})
}
