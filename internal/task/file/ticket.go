package file

import (
	"cmp"
	"context"
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"fmt"
	"strconv"
	"strings"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// A ticket is ID.EXPIRY.HOLDER.SIGNATURE. The file's own secret signs it, so every gateway can check it
// without a shared key, and it ends with the file. HOLDER is a digest that selects the share of the memory.

const (
	// Path begins the URL of a ticket.
	Path = "/files/"
	// TicketLifetime is how long a ticket can start a transfer.
	TicketLifetime = 10 * time.Minute
	// MaxName bounds the name of a file, in bytes. File systems allow 255 characters of any script.
	MaxName = 1024
	// maxMediaType bounds its media type, in bytes.
	maxMediaType = 256

	idBytes = 16
)

// Direction is what a ticket permits.
type Direction string

// The directions.
const (
	Up   Direction = "up"
	Down Direction = "down"
)

func newID() string {
	id := make([]byte, idBytes)
	rand.Read(id) //nolint:errcheck // it never fails
	return hex.EncodeToString(id)
}

// ValidID reports whether id has the form of a file's id.
func ValidID(id string) bool {
	return len(id) == 2*idBytes && strings.Trim(id, "0123456789abcdef") == ""
}

// Announce reserves the quota for an upload, and returns its ticket. r has the name, media type and size,
// and the call whose handler uploads, if any.
func (s *Service) Announce(ctx context.Context, workspace, uploader string, r *aetherv1.FileRef) (*aetherv1.FileResponse, error) {
	tooLarge := func(limit int64, format string) error {
		return wireerr.New(wireerr.PayloadTooLarge, format, r.GetSize(), limit).With("size", fmt.Sprint(r.GetSize())).With("limit", fmt.Sprint(limit))
	}
	switch {
	case s.o.Blobs == nil && r.GetSize() > uint64(s.o.MaxPayload):
		return nil, tooLarge(int64(s.o.MaxPayload), "the content has %d bytes; the limit is %d, because "+needsStore)
	case s.o.Blobs == nil:
		return nil, errNoStore()
	case r.GetSize() > uint64(s.o.MaxSize):
		return nil, tooLarge(s.o.MaxSize, "the file has %d bytes; the limit is %d (files.max_size)")
	case len(r.GetName()) > MaxName || len(r.GetMediaType()) > maxMediaType:
		return nil, wireerr.New(wireerr.InvalidArgument, "the name of a file must have at most %d bytes, and its media type %d", MaxName, maxMediaType)
	}
	now := s.o.Now()
	f := store.File{
		ID: newID(), Workspace: workspace, Uploader: uploader, Name: localName(r.GetName()), MediaType: r.GetMediaType(), Size: int64(r.GetSize()),
		Secret: rand.Text(), State: store.FileAnnounced, CreatedAt: now, DueAt: now.Add(TicketLifetime),
	}
	if err := s.o.Store.AddFile(ctx, f, r.GetTaskId()); err != nil {
		return nil, s.failure(err)
	}
	return s.issue(&f, Up, uploader), nil
}

// Link returns a ticket for the download of a file. It checks no permission.
func (s *Service) Link(ctx context.Context, id, reader string) (*aetherv1.FileResponse, error) {
	f, err := s.Find(ctx, store.FileQuery{ID: id})
	if f == nil {
		return nil, cmp.Or(err, error(NotFound(id)))
	}
	return s.issue(f, Down, reader), nil
}

func (s *Service) issue(f *store.File, d Direction, holder string) *aetherv1.FileResponse {
	expiry, digest := s.o.Now().Add(TicketLifetime).UnixMilli(), sha256.Sum256([]byte(holder))
	ticket := sign(f, d, expiry, hex.EncodeToString(digest[:8]))
	return &aetherv1.FileResponse{File: Ref(f, ""), Ticket: ticket, Url: s.o.BaseURL + Path + ticket, ExpiresAtMs: expiry}
}

func sign(f *store.File, d Direction, expiry int64, holder string) string {
	claims := fmt.Sprintf("%s.%d.%s.", f.ID, expiry, holder)
	mac := hmac.New(sha256.New, []byte(f.Secret))
	mac.Write([]byte(claims + string(d)))
	return claims + base64.RawURLEncoding.EncodeToString(mac.Sum(nil))
}

func errTicket() error {
	return wireerr.New(wireerr.Unauthenticated, "the link or ticket is invalid or has expired, or its file was deleted")
}

// redeem returns the file and the holder of a valid ticket.
func (s *Service) redeem(ctx context.Context, ticket string, d Direction) (f *store.File, holder string, err error) {
	parts := strings.SplitN(ticket, ".", 4)
	if len(parts) != 4 {
		return nil, "", errTicket()
	}
	expiry, err := strconv.ParseInt(parts[1], 10, 64)
	if err != nil || expiry <= s.o.Now().UnixMilli() {
		return nil, "", errTicket()
	}
	ctx, cancel := context.WithTimeout(ctx, storeTimeout)
	defer cancel()
	select {
	case s.lookups <- struct{}{}:
		defer func() { <-s.lookups }()
	case <-ctx.Done():
		return nil, "", s.failure(ctx.Err())
	}
	f, err = s.find(ctx, store.FileQuery{ID: parts[0]})
	if f == nil || f.State == store.FileExpired || !hmac.Equal([]byte(ticket), []byte(sign(f, d, expiry, parts[2]))) {
		return nil, "", cmp.Or(err, errTicket())
	}
	return f, parts[2], nil
}
