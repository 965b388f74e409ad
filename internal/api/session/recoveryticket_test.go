package session

import (
	"bytes"
	"slices"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/router/broadcast"
)

var (
	testTicketKey = []byte("a key of tests")
	testHolder    = ticketHolder{"us::ann::tab", location{"w", 1}, 0}
	testBookmarks = []broadcast.Bookmark{{Position: 2047, Checksum: 7, Generation: 3, Unordered: true}, {}}
	testTicket    = testHolder.sign(testTicketKey, time.UnixMilli(1234), testBookmarks)
)

func TestRecoveryTicketIsValidOnlyForItsHolder(t *testing.T) {
	at, bookmarks, ok := testHolder.verify(testTicketKey, testTicket)
	if !ok || at.UnixMilli() != 1234 || !slices.Equal(bookmarks, testBookmarks) {
		t.Errorf("got %v, %v, %t", at, bookmarks, ok)
	}
	if _, _, ok := testHolder.verify([]byte("another key"), testTicket); ok {
		t.Error("it is valid in another deployment")
	}
	for _, other := range []ticketHolder{
		{"us::ann::other", location{"w", 1}, 0},
		{"us::ann::tab", location{"v", 1}, 0},
		{"us::ann::tab", location{"w", 2}, 0},
		{"us::ann::tab", location{"w", 1}, 1},
		{"us::ann::ta", location{"bw", 1}, 0},
	} {
		if _, _, ok := other.verify(testTicketKey, testTicket); ok {
			t.Errorf("it is valid for %v", other)
		}
	}
}

func FuzzRecoveryTicket(f *testing.F) {
	for n := range len(testTicket) + 1 {
		f.Add(testTicket[:n])
	}
	f.Fuzz(func(t *testing.T, data []byte) {
		if _, _, ok := testHolder.verify(testTicketKey, data); ok != bytes.Equal(data, testTicket) {
			t.Errorf("valid: %t", ok)
		}
		// With a valid signature, the data reaches the decoder.
		_, bookmarks, _ := testHolder.verify(testTicketKey, slices.Concat(data, testHolder.signature(testTicketKey, data)))
		if len(bookmarks) > maxTicketBookmarks {
			t.Errorf("got %d bookmarks", len(bookmarks))
		}
	})
}
