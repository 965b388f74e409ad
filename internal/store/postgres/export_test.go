package postgres

import "github.com/jackc/pgx/v5/pgxpool"

// Connections returns the pool of the store.
func (s *Store) Connections() *pgxpool.Pool { return s.pool }
