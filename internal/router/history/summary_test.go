package history

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// entryFor returns an entry with a message for each address.
func entryFor(offset uint64, addresses ...string) streams.Entry {
	data := streams.BeginEntry(nil)
	for i, a := range addresses {
		e := envelope.Envelope{Topic: a, Source: "ag::w::i::a", Payload: make([]byte, 100), Origin: 1, Seq: uint64(i + 1)}
		data = streams.AppendEnvelope(data, e.Append(nil))
	}
	return streams.Entry{Offset: offset, Data: data}
}

// A summary has no false negatives and few false positives. That of a damaged entry lacks nothing.
func TestContents(t *testing.T) {
	t.Parallel()
	r := rand.New(rand.NewPCG(1, 2))
	wrong, asked := 0, 0
	for range 200 {
		addresses := make([]string, 1+r.IntN(300))
		for i := range addresses {
			addresses[i] = fmt.Sprint("ag::w::i::", r.IntN(1000))
		}
		e := entryFor(1, addresses...)
		c := Summarise(e)
		for _, a := range addresses {
			if c.Lacks(Hash(a)) {
				t.Fatalf("%s is said to be missing", a)
			}
		}
		for i := range 100 {
			if asked++; !c.Lacks(Hash(fmt.Sprint("ag::w::other::", i))) {
				wrong++
			}
		}
		e.Data = append(e.Data, 0xff)
		if Summarise(e).Lacks(Hash("ag::w::i::none")) {
			t.Fatal("a damaged entry is skipped")
		}
	}
	if wrong > asked/20 {
		t.Errorf("%d of %d absent addresses are false positives", wrong, asked)
	}
}

// After two reads, a follower skips to the first entry with one of its messages.
func TestCacheSkipsSummarisedEntries(t *testing.T) {
	t.Parallel()
	r := Cache{Limit: 1 << 20}
	for offset := range uint64(10) {
		address := "ag::w::i::others"
		if offset == 6 {
			address = "ag::w::i::mine"
		}
		r.Add(entryFor(offset, address))
	}
	mine := Hash("ag::w::i::mine")
	for _, c := range []struct{ reads, upTo int64 }{{0, -1}, {1, -1}, {2, EndOf(5)}} {
		for at := None; ; {
			e, g, more := r.After(at)
			if !more || c.reads == 0 {
				break
			}
			g.Read(e)
			at = EndOf(e.Offset)
		}
		if upTo := r.Skip(None, mine); upTo != c.upTo {
			t.Errorf("after %d reads, Skip returned %d, want %d", c.reads, upTo, c.upTo)
		}
	}
	if upTo := r.Skip(EndOf(6), mine); upTo != EndOf(9) {
		t.Errorf("after the address's last entry, Skip returned %d", upTo)
	}
	r.Limit = len(r.entries[0].Data) * 4
	r.Add(entryFor(10, "ag::w::i::others"))
	if len(r.summaries) != len(r.entries) || r.Skip(EndOf(7), mine) != EndOf(9) {
		t.Error("the summaries do not match the cached entries")
	}
}
