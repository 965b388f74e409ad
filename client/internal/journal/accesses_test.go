package journal

import "testing"

func TestARepeatedChangeIsComparedWhole(t *testing.T) {
	value := func(last byte) []byte { return append(make([]byte, checkedBytes), last) }
	for _, c := range []struct {
		last                    byte
		noWholeChecksum, wanted bool
	}{{last: 'a'}, {last: 'b', wanted: true}, {last: 'a', noWholeChecksum: true}} {
		a := NewAccesses("step", "key")
		a.NoteChange(value('a'), 1)
		a.position = 0
		if c.noWholeChecksum {
			a.all[0].WholeChecksum = nil
		}
		if isNew := a.NoteChange(value(c.last), 2); isNew != c.wanted {
			t.Errorf("%+v: the change is new: %v", c, isNew)
		}
	}
}
