package client

import (
	"testing"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// The gateway then stores the output and the call's end with one commit.
func TestUnsentOutputIsLeftForTheLastOperation(t *testing.T) {
	t.Parallel()
	out, returned := newOutput(&Client{}, "call", 1), make(chan struct{})
	if err := out.whole(nil, &aetherv1.StoredEvent{Kind: aetherv1.StoredEvent_KIND_DATA, MediaType: UsageType}); err != nil {
		t.Fatal(err)
	}
	close(returned)
	if rest, err := out.send(t.Context(), returned); err != nil || len(rest) != 1 || out.confirmed() != 0 {
		t.Errorf("%d events are stored, and %v are left: %v", out.confirmed(), rest, err)
	}
}
