package postgres

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/aether-gateway/gateway/internal/store"
)

// Scrub implements [store.Reports]. It removes nothing, because the files belong to the server.
func (s *Store) Scrub(context.Context) (store.Residue, error) {
	index := "call_words_by_term"
	if s.location.schema != "public" {
		index = pgx.Identifier{s.location.schema}.Sanitize() + "." + index
	}
	return store.Residue{FreedPages: true, Terms: true, Reindex: "reindex index concurrently " + index}, nil
}
