package mcp

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/aether-gateway/gateway/internal/wire/httpcall"
)

func TestACallOutlastsASlowHandshakeOfItsConnector(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		for handshake, arrives := range map[time.Duration]bool{0: true, 15 * time.Second: true, time.Minute: false} {
			began := time.Now()
			err := whenOnline(t.Context(), func() error {
				if time.Since(began) < handshake {
					return &httpcall.Error{Offline: true}
				}
				return nil
			})
			if (err == nil) != arrives {
				t.Errorf("a handshake of %s: %v after %s", handshake, err, time.Since(began))
			}
		}
	})
}
