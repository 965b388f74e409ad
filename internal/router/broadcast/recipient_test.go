package broadcast

import (
	"testing"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

func FuzzRecipientOf(f *testing.F) {
	for _, u := range []*aetherv1.ProgressUpdate{{}, {Recipient: "us::u", Summary: "s"}, {Metadata: map[string]string{"k": "v"}, Recipient: "x"}} {
		b, _ := proto.Marshal(u)
		f.Add(b)
	}
	f.Fuzz(func(t *testing.T, b []byte) {
		got, err := recipientOf(b)
		var u aetherv1.ProgressUpdate
		if proto.Unmarshal(b, &u) != nil {
			return
		}
		if err != nil || string(got) != u.GetRecipient() {
			t.Errorf("got %q, %v, want %q", got, err, u.GetRecipient())
		}
	})
}
