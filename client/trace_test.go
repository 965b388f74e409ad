package client

import (
	"fmt"
	"strings"
	"testing"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

func TestTraceNeverDisplacesMetadata(t *testing.T) {
	t.Parallel()
	const traced = "00-0123456789abcdef0123456789abcdef-0123456789abcdef-01"
	manyKeys := map[string]string{}
	for i := range maxMetadataKeys {
		manyKeys[fmt.Sprint(i)] = ""
	}
	room := maxMetadataBytes - len("k"+traceparentName+traced)
	for name, c := range map[string]struct {
		metadata map[string]string
		want     string
	}{
		"no metadata":      {nil, traced},
		"its own trace":    {map[string]string{traceparentName: "own"}, "own"},
		"no trace, chosen": {map[string]string{traceparentName: ""}, ""},
		"all keys used":    {manyKeys, ""},
		"just enough room": {map[string]string{"k": strings.Repeat("v", room)}, traced},
		"a byte too few":   {map[string]string{"k": strings.Repeat("v", room+1)}, ""},
	} {
		msg := &aetherv1.SendMessage{Metadata: c.metadata}
		continueTrace(ContextWithTraceparent(t.Context(), traced), msg)
		if got := msg.GetMetadata()[traceparentName]; got != c.want {
			t.Errorf("%s: the message has %q, want %q", name, got, c.want)
		}
	}
}
