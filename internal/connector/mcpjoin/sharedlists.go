package mcpjoin

import (
	"bytes"
	"context"
	"crypto/sha256"
	"io"
	"log/slog"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/base/fifo"
)

const (
	// minSharedList is the size in bytes below which a reference to a file saves too little.
	minSharedList = 1 << 10
	// maxSharedLists bounds the different lists that the connector remembers. It forgets the oldest.
	maxSharedLists = 256
	// maxFileUses bounds the calls that share one file, because the expiry of a file reads all its links.
	maxFileUses = 1000
	// trustFileFor is how long a file counts as readable after a transfer.
	trustFileFor = time.Second
	// fileTimeout is how long a call waits for the file store. After a failure, no call does so for fileCooldown.
	fileTimeout  = 2 * time.Second
	fileCooldown = time.Minute
)

// fileStore has the files of a gateway. Its methods are safe for concurrent use, and return when ctx ends.
type fileStore interface {
	upload(ctx context.Context, list []byte) (*client.File, error)
	isReadable(ctx context.Context, f *client.File) bool
}

type clientFiles struct{ c *client.Client }

var _ fileStore = clientFiles{}

func (s clientFiles) upload(ctx context.Context, list []byte) (*client.File, error) {
	return s.c.Upload(ctx, client.Upload{MediaType: "application/json", Content: bytes.NewReader(list)})
}

func (clientFiles) isReadable(ctx context.Context, f *client.File) bool {
	return f.Download(ctx, io.Discard) == nil
}

// sharedLists stores an unchanged list of tools once, as a file that each call with that list contains. The gateway
// keeps a file as long as any of its calls.
//
// It is no cache: each call has passed the rules and has got its own list, and only then finds a file by those bytes.
// It is safe for concurrent use.
type sharedLists struct {
	files  fileStore
	logger *slog.Logger

	mu    sync.Mutex
	lists fifo.Map[[sha256.Size]byte, *sharedList]
}

type sharedList struct {
	mu      sync.Mutex   // held during a transfer, so that concurrent calls share it
	file    *client.File // nil before the first upload, and after a failure
	uses    int
	checkAt time.Time // until then, calls get file without a transfer
	failing bool
}

func newSharedLists(files fileStore, logger *slog.Logger) *sharedLists {
	return &sharedLists{files: files, logger: logger, lists: fifo.New[[sha256.Size]byte, *sharedList](maxSharedLists)}
}

// fileWith returns a file with the bytes of a list, or nil if the call should store the list itself.
func (s *sharedLists) fileWith(ctx context.Context, list []byte) *client.File {
	if len(list) < minSharedList {
		return nil
	}
	l, isRepeated := s.find(sha256.Sum256(list))
	if !isRepeated { // a server whose list always differs would cause an upload for each call
		return nil
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.uses == maxFileUses || !time.Now().Before(l.checkAt) {
		s.renew(ctx, l, list)
	}
	if l.file != nil {
		l.uses++
	}
	return l.file
}

func (s *sharedLists) find(digest [sha256.Size]byte) (l *sharedList, isKnown bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	l, isKnown = s.lists.Get(digest)
	if !isKnown {
		l = &sharedList{}
		s.lists.Put(digest, l)
	}
	return l, isKnown
}

// renew checks that a worker could read the list's file, and otherwise uploads a new one. The file may have expired
// with its last call, and an outage of the file store must not stop the agents. The caller holds l.mu.
func (s *sharedLists) renew(ctx context.Context, l *sharedList, list []byte) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), fileTimeout) // other calls wait for the result
	defer cancel()
	var err error
	if l.file == nil || l.uses == maxFileUses || !s.files.isReadable(ctx, l.file) {
		l.file, err = s.files.upload(ctx, list)
		l.uses = 0
	}
	if err != nil && !l.failing {
		s.logger.Info("each call stores its own list of tools until the gateway accepts it as a file", "error", err)
	}
	l.failing, l.checkAt = err != nil, time.Now().Add(trustFileFor)
	if l.failing {
		l.checkAt = time.Now().Add(fileCooldown)
	}
}
