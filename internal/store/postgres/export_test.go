//go:build integration

package postgres

import (
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/aether-gateway/gateway/internal/store/tables"
)

// Connections returns the pool of the store.
func (s *Store) Connections() *pgxpool.Pool { return s.pool }

// DB returns what the tables of the store run on.
func (s *Store) DB() tables.DB { return database{s} }
