package agent

import (
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/client"
)

func TestHostRejectsInvalidOptions(t *testing.T) {
	create := func(Address) *Agent { return New() }
	for want, err := range map[string]error{
		"is nil":   Host(t.Context(), "cart", HostOptions{}, nil),
		"Idle":     Host(t.Context(), "cart", HostOptions{Idle: -1}, create),
		"Max":      Host(t.Context(), "cart", HostOptions{Max: -1}, create),
		"Identity": Host(t.Context(), "cart", HostOptions{Client: client.Options{Identity: client.Agent("w", "cart", "1")}}, create),
	} {
		if client.CodeOf(err) != client.CodeInvalidArgument || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want an invalid argument with %q", err, want)
		}
	}
}
