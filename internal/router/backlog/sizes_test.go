package backlog_test

import (
	"bytes"
	"math"
	"slices"
	"testing"

	"github.com/aether-gateway/gateway/internal/router/backlog"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

var sizedMessages = []backlog.Sized{
	{Message: backlog.Message{Position: 1}, Bytes: 3},
	{Message: backlog.Message{Position: 2}, Bytes: 300, Workspace: "w", ByRetention: true},
	{Message: backlog.Message{Position: 3, Copied: true}, Bytes: 1, Workspace: "w"},
	{Message: backlog.Message{Position: 4}},
}

// storedSizes is stored data.
var storedSizes = []byte{0x18, 0xe6, 0x12, 1, 'w', 0x09, 0x04, 0}

func TestSizesKeepTheirFormat(t *testing.T) {
	t.Parallel()
	s := backlog.Encode("a", sizedMessages)
	if got, err := backlog.Decode(s.Data, storedSizes); err != nil || !slices.Equal(got, sizedMessages) || !bytes.Equal(s.Sizes, storedSizes) {
		t.Errorf("encoded %x, and decoded %v (%v)", s.Sizes, got, err)
	}
	if got, _ := backlog.AppendMessages(nil, s.Data, storedSizes, 2, 3); !slices.Equal(got, []backlog.Message{{Position: 3, Copied: true}}) {
		t.Errorf("the copied message: %v", got)
	}
	for _, sizes := range [][]byte{nil, storedSizes[:4], storedSizes[:6], storedSizes[:7], append(slices.Clone(storedSizes), 8)} {
		got, err := backlog.Decode(s.Data, sizes)
		if err != nil || len(got) != 4 || slices.ContainsFunc(got, func(m backlog.Sized) bool { return m.Bytes != 0 || m.Copied }) {
			t.Errorf("the sizes %x belong to other data, but gave %v (%v)", sizes, got, err)
		}
	}
}

func FuzzSizes(f *testing.F) {
	f.Add(storedSizes)
	f.Add([]byte{4, 1, 0x80, 0x09, 0, 0}) // a name that looks like the start of a number
	f.Add([]byte{4, 0, 0x09, 0, 0})
	f.Add([]byte{4, 3, 'a', 'b'})
	f.Add([]byte{4})
	f.Add([]byte{0x80})
	f.Add(append([]byte{4}, bytes.Repeat([]byte{0xff}, 11)...))
	f.Add([]byte{4, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 1})
	data := backlog.Encode("a", sizedMessages).Data
	f.Fuzz(func(t *testing.T, sizes []byte) {
		list, _ := backlog.Decode(data, sizes)
		again, _ := backlog.Decode(data, backlog.Encode("a", list).Sizes)
		messages, _ := backlog.AppendMessages(nil, data, sizes, backlog.None, math.MaxInt64)
		agree := slices.EqualFunc(list, messages, func(a backlog.Sized, b backlog.Message) bool { return a.Message == b })
		if !agree || !slices.Equal(again, list) {
			t.Errorf("decoded %v, then %v, and appended %v", list, again, messages)
		}
	})
}

func TestOnlyTheMessagesWithinTheBoundsAreAppended(t *testing.T) {
	s, earlier := backlog.Encode("a", sizedMessages), backlog.Message{TimeMS: 9}
	for _, sizes := range [][]byte{nil, s.Sizes} {
		got, err := backlog.AppendMessages([]backlog.Message{earlier}, s.Data, sizes, 1, 3)
		if err != nil || !slices.Equal(positionsOf(got), []int64{0, 2, 3}) || got[0] != earlier {
			t.Errorf("with the sizes %x: got %v, %v", sizes, got, err)
		}
	}
}

// A survey of all backlogs decodes each segment into one buffer.
func TestSegmentWithoutCopiesIsDecodedWithoutAllocations(t *testing.T) {
	s := backlog.Encode("a", []backlog.Sized{sizedMessages[0], sizedMessages[1], sizedMessages[3]})
	buffer := make([]backlog.Message, 0, 3)
	if n := testing.AllocsPerRun(10, func() { buffer, _ = backlog.AppendMessages(buffer[:0], s.Data, s.Sizes, 0, 4) }); n > 0 || len(buffer) != 3 {
		t.Errorf("%v allocations for %v", n, buffer)
	}
}

func TestStoredSegmentDescribesItsMessages(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		g, address := w.start(), "event::target"
		first := w.write(
			envelope.Envelope{Topic: address, Workspace: "a", Payload: []byte("text"), Era: 2},
			envelope.Envelope{Topic: address, Workspace: "b", ExpiresAtMS: 5, ByRetention: true},
			envelope.Envelope{Topic: address, Workspace: "b"},
			envelope.Envelope{Topic: address, Workspace: "a"},
		)
		g.flush()
		var want []backlog.Sized
		for it := streams.Open(w.log.Entries(0)[1].Data); it.Next(); {
			var v envelope.View
			w.must(v.Parse(it.Bytes()))
			want = append(want, backlog.Describe(&v, first+int64(it.Index())))
		}
		storedUnder := func(key string) []backlog.Sized {
			stored, err := w.store.Backlog(t.Context(), 0, key, backlog.None, 1)
			w.must(err)
			list, err := backlog.Decode(stored.Segments[0].Data, stored.Segments[0].Sizes)
			w.must(err)
			return list
		}
		w.want("the messages of the address", storedUnder(address), want)
		for i := range want {
			want[i].Workspace = "target"
		}
		w.want("the messages of all event addresses", storedUnder(backlog.AllEventsKey(0)), want)
	})
}
