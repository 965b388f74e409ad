package sqlite

import (
	"context"
	"database/sql"

	"github.com/aether-gateway/gateway/internal/store"
)

// All writes wait during a scrub, so its work has fixed bounds.
const (
	// maxScrubBytes bounds the data of a file that is rewritten.
	maxScrubBytes = 128 << 20
	// maxMergeBlocks bounds a search index that is merged. A block has up to 4 KiB.
	maxMergeBlocks = 1024
)

// Scrub implements [store.Reports].
func (s *Store) Scrub(ctx context.Context) (store.Residue, error) {
	return s.scrub(ctx, maxScrubBytes, maxMergeBlocks)
}

func (s *Store) scrub(ctx context.Context, maxBytes, maxBlocks int64) (store.Residue, error) {
	merged, err := s.mergeIndex(ctx, maxBlocks)
	rewritten := false
	if err == nil {
		rewritten, err = s.file.Scrub(ctx, maxBytes)
	}
	return store.Residue{FreedPages: !rewritten, Terms: !merged}, wrap("scrub", err)
}

// mergeIndex merges the segments of a small search index, which drops their deleted terms. It reports whether it has.
func (s *Store) mergeIndex(ctx context.Context, maxBlocks int64) (bool, error) {
	var blocks int64
	err := s.file.Read().QueryRowContext(ctx, `select count(*) from (select 1 from call_words_by_term_data limit $1)`, maxBlocks+1).Scan(&blocks)
	if err != nil || blocks > maxBlocks {
		return false, err
	}
	err = s.file.Exclusive(ctx, func(db *sql.DB) error {
		_, err := db.ExecContext(ctx, `insert into call_words_by_term (call_words_by_term) values ('optimize')`)
		return err
	})
	return err == nil, err
}
