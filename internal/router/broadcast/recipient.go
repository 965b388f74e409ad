package broadcast

import (
	"errors"

	"google.golang.org/protobuf/encoding/protowire"
)

var errUpdate = errors.New("router: no ProgressUpdate")

// recipientOf reads the recipient of an encoded update.
func recipientOf(update []byte) (recipient []byte, err error) {
	for len(update) > 0 {
		field, typ, n := protowire.ConsumeTag(update)
		if n < 0 {
			return nil, errUpdate
		}
		update = update[n:]
		if n = protowire.ConsumeFieldValue(field, typ, update); n < 0 {
			return nil, errUpdate
		}
		if field == fieldRecipient && typ == protowire.BytesType {
			recipient, _ = protowire.ConsumeBytes(update)
		}
		update = update[n:]
	}
	return recipient, nil
}
