package backlog

import (
	"bytes"
	"slices"
	"testing"
)

var sizedMessages = []Sized{
	{Message: Message{Position: 1}, Bytes: 3},
	{Message: Message{Position: 2}, Bytes: 300, Workspace: "w", ByRetention: true},
	{Message: Message{Position: 3, Copied: true}, Bytes: 1, Workspace: "w"},
	{Message: Message{Position: 4}},
}

// storedSizes is stored data.
var storedSizes = []byte{0x18, 0xe6, 0x12, 1, 'w', 0x09, 0x04, 0}

func TestSizesKeepTheirFormat(t *testing.T) {
	t.Parallel()
	s := Encode("a", sizedMessages)
	if got, err := Decode(s.Data, storedSizes); err != nil || !slices.Equal(got, sizedMessages) || !bytes.Equal(s.Sizes, storedSizes) {
		t.Errorf("encoded %x, and decoded %v (%v)", s.Sizes, got, err)
	}
	if got, _ := AppendMessages(nil, s.Data, storedSizes, 2, 3); !slices.Equal(got, []Message{{Position: 3, Copied: true}}) {
		t.Errorf("the copied message: %v", got)
	}
	for _, sizes := range [][]byte{nil, storedSizes[:6], append(slices.Clone(storedSizes), 8)} {
		got, err := Decode(s.Data, sizes)
		if err != nil || len(got) != 4 || slices.ContainsFunc(got, func(m Sized) bool { return m.Bytes != 0 || m.Copied }) {
			t.Errorf("the sizes %x belong to other data, but gave %v (%v)", sizes, got, err)
		}
	}
}

func FuzzSizes(f *testing.F) {
	f.Add(storedSizes)
	f.Add([]byte{4, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 1})
	data := Encode("a", sizedMessages).Data
	f.Fuzz(func(t *testing.T, sizes []byte) {
		list, _ := Decode(data, sizes)
		again, _ := Decode(data, Encode("a", list).Sizes)
		copied := slices.ContainsFunc(list, func(m Sized) bool { return m.Copied })
		if !hasCopies(sizes) && copied || !slices.Equal(again, list) {
			t.Errorf("decoded %v, and then %v", list, again)
		}
	})
}
