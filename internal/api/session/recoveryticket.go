package session

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"time"

	"github.com/aether-gateway/gateway/internal/router/broadcast"
)

// A recovery ticket holds its time in Unix milliseconds, a bookmark for each address, and a signature. The
// signature also covers the holder, which the ticket does not contain.
const (
	// ticketFormat separates these signatures from others with the same key. Change it with the layout.
	ticketFormat         = "aether recovery ticket 1"
	ticketTimeBytes      = 8
	ticketBookmarkBytes  = 25
	ticketSignatureBytes = 16
	maxTicketBookmarks   = 2
)

// ticketHolder is the only principal for which a ticket is valid.
type ticketHolder struct {
	identity string
	location
	// endedOverrides differs after a user was removed from the workspace and admitted again.
	endedOverrides int64
}

func (h ticketHolder) signature(key, body []byte) []byte {
	mac := hmac.New(sha256.New, key)
	fmt.Fprintf(mac, "%q %q %d %d ", h.identity, h.workspace, h.generation, h.endedOverrides)
	mac.Write(body)
	return mac.Sum(nil)[:ticketSignatureBytes]
}

// sign returns a ticket.
func (h ticketHolder) sign(key []byte, at time.Time, bookmarks []broadcast.Bookmark) []byte {
	body := binary.BigEndian.AppendUint64(nil, uint64(at.UnixMilli()))
	body, _ = binary.Append(body, binary.BigEndian, bookmarks) // it fails only for a type without a fixed size
	return append(body, h.signature(key, body)...)
}

// verify returns the contents of a ticket. ok is false unless a gateway has signed it for this holder.
func (h ticketHolder) verify(key, ticket []byte) (at time.Time, bookmarks []broadcast.Bookmark, ok bool) {
	size := len(ticket) - ticketTimeBytes - ticketSignatureBytes
	if size < 0 || size > maxTicketBookmarks*ticketBookmarkBytes {
		return time.Time{}, nil, false
	}
	body := ticket[:ticketTimeBytes+size]
	if !hmac.Equal(ticket[len(body):], h.signature(key, body)) {
		return time.Time{}, nil, false
	}
	bookmarks = make([]broadcast.Bookmark, size/ticketBookmarkBytes)
	_, err := binary.Decode(body[ticketTimeBytes:], binary.BigEndian, bookmarks)
	return time.UnixMilli(int64(binary.BigEndian.Uint64(body))), bookmarks, err == nil
}
