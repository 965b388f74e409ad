package a2ajoin

import (
	"encoding/json"

	"github.com/a2aproject/a2a-go/v2/a2a"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/wire/transcript"
)

// ask returns the error that passes the server's question on to the caller. The message may be nil.
func (t *turn) ask(m *a2a.Message) error {
	text := t.notice + transcript.Text(m)
	if data := dataOf(m); data != nil {
		err := t.call.NeedsInputWithData(text, data)
		if client.CodeOf(err) == "" {
			return err
		}
		t.server.Logger().Warn("only A2A callers get the data of a question", "task", t.call.ID, "error", err)
	}
	return t.call.NeedsInput(text)
}

// dataOf returns the value of a message's data part, a list if it has several, or nil.
func dataOf(m *a2a.Message) any {
	if m == nil {
		return nil
	}
	var values []any
	for _, p := range m.Parts {
		if p != nil && p.Data() != nil {
			values = append(values, p.Data())
		}
	}
	switch len(values) {
	case 0:
		return nil
	case 1:
		return values[0]
	}
	return values
}

// dataDigest is never empty, so that a message without data differs from a record without a digest.
func dataDigest(m *a2a.Message) string {
	encoded, _ := json.Marshal(dataOf(m)) // it was decoded from JSON
	return derivedID(string(encoded))
}
