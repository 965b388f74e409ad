package outcome

import (
	"bytes"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// HiddenReason replaces a handler's exception in a receipt or a dead-letter notice. The receiver's gateway
// replaces it, so the exception never becomes part of an outcome, which a duplicate send could read.
const HiddenReason = "the receiver could not handle the message"

// HidesErrors reports whether the sender of a message must not read the exception of its handler. That applies
// to a user, and to a sender that acts for a user under a grant, because it may pass the text on.
func (t *Table) HidesErrors(v *envelope.View) bool {
	return t.o.HideErrors && (bytes.HasPrefix(v.Source, []byte("us::")) || actsForUser(v))
}

func actsForUser(v *envelope.View) bool {
	if len(v.OnBehalf) == 0 {
		return false
	}
	var subject aetherv1.PrincipalRef
	err := proto.Unmarshal(v.OnBehalf, &subject)
	return err != nil || subject.GetPrincipalType() == "user"
}
