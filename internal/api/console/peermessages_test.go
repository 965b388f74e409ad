package console

import (
	"bytes"
	"encoding/json"
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testpeer"
)

func TestPeerMessages(t *testing.T) {
	id, box, err := derive(bytes.Repeat([]byte{7}, secretBytes))
	if err != nil {
		t.Fatal(err)
	}
	credentials := Credentials{Operator: "operator's token", User: "user's token"}
	plain, _ := json.Marshal(credentials)
	response := box.Seal(nil, make([]byte, box.NonceSize()), plain, id[:])
	testpeer.Check(t,
		testpeer.Binary(kindTake, "request", id[:], func(b []byte) []any { return testpeer.Results(codeID(b)) }, id),
		testpeer.Binary(kindTake, "response", response, func(b []byte) []any { return testpeer.Results(open(box, id, b)) }, credentials, true),
		testpeer.JSON[Credentials](kindTake, "credentials"),
	)
}
