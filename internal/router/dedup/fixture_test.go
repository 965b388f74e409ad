package dedup_test

import (
	"fmt"
	"testing"

	"github.com/aether-gateway/gateway/internal/router/dedup"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// table has numbers as its waiting retries.
type table = dedup.Table[int]

var windowMS = dedup.Window.Milliseconds()

func newTable(limit int) *table {
	ids := dedup.NewTable[int](dedup.DefaultLimit, 1)
	ids.Limit = limit
	return &ids
}

// message returns the message that a sender sends under an id.
func message(sender, id any) envelope.Envelope {
	return envelope.Envelope{Source: fmt.Sprint(sender), Topic: "to", Workspace: "w", MessageID: fmt.Sprint(id), Payload: []byte("text")}
}

func keyOf(sender, id any) dedup.Key {
	e := message(sender, id)
	return dedup.KeyOf(&e)
}

// stored returns a message as a reader of the log sees it.
func stored(t *testing.T, e envelope.Envelope) *envelope.View {
	var v envelope.View
	if err := v.Parse(e.Append(nil)); err != nil {
		t.Fatal(err)
	}
	return &v
}

// send records an unconfirmed send of this gateway, and returns its key.
func send(ids *table, e envelope.Envelope) dedup.Key {
	key := dedup.KeyOf(&e)
	ids.Add(key, e.Workspace, dedup.DigestOf(&e), e.TimestampMS, e.Seq)
	return key
}

func numbered(e envelope.Envelope, seq uint64) envelope.Envelope {
	e.Seq = seq
	return e
}

func knows(ids *table, key dedup.Key) bool { return ids.Find(key, 0, 0) != nil }

func want[T comparable](t *testing.T, what string, got, want T) {
	if got != want {
		t.Helper()
		t.Fatalf("%s: got %+v, want %+v", what, got, want)
	}
}
