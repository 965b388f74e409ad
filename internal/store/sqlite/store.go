// Package sqlite implements [store.Store] for an embedded gateway, in the SQLite file that also
// holds its log.
//
// Its writes are jobs of the file's writer, and share disk syncs with the log's appends. [Open]
// rejects a file with another schema version; only [Migrate] changes the schema.
package sqlite

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"log/slog"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/feed"
	"github.com/aether-gateway/gateway/internal/store/migrate"
	"github.com/aether-gateway/gateway/internal/store/sqlitefile"
	"github.com/aether-gateway/gateway/internal/store/tables"
)

// Options configure a [Store]. The zero value is valid.
type Options struct {
	// Now is the clock for the times of rows. Default [time.Now].
	Now func() time.Time
	// Log gets the statements that keep failing. Default: none.
	Log *slog.Logger
}

// Store is a [store.Store] in a SQLite file. It is safe for concurrent use.
type Store struct {
	*tables.Tables
	db   database
	hub  *feed.Hub
	file *sqlitefile.File
}

var _ store.Store = (*Store)(nil)

// Migrate applies the pending migrations.
func Migrate(ctx context.Context, file *sqlitefile.File) error {
	return file.Exclusive(ctx, func(db *sql.DB) error { return migrate.Up(ctx, migrate.SQLite, db) })
}

// Open returns the store in file, or a [store.SchemaError] if the file has another schema
// version. The caller owns the file and closes it after the store.
func Open(ctx context.Context, file *sqlitefile.File, o Options) (*Store, error) {
	if o.Now == nil {
		o.Now = time.Now
	}
	err := migrate.Check(ctx, migrate.SQLite, func(ctx context.Context, query string, dest *int64) error {
		return file.Read().QueryRowContext(ctx, query).Scan(dest)
	})
	if err != nil {
		return nil, wrap("open", err)
	}
	// All stores on one file share a hub, so that each sees the others' changes.
	shared, err := file.Shared("store feed", func() (any, error) { return &feed.Hub{}, nil })
	if err != nil {
		return nil, wrap("open", err)
	}
	hub, ok := shared.(*feed.Hub)
	if !ok {
		return nil, wrap("open", errors.New("the file's shared state has an unexpected type"))
	}
	db := database{file, hub, newStatements(file.Read()), &tables.FailureLog{Log: o.Log}}
	return &Store{Tables: tables.New(db, tables.Options{Now: o.Now, Batch: batch}), db: db, hub: hub, file: file}, nil
}

// DB returns the engine below the store's tables. The simulation puts a faulty connection in front
// of it.
func (s *Store) DB() tables.DB { return s.db }

// Follow implements [store.Feed]. All writers are in this process, so no signal is lost.
func (s *Store) Follow(subjects ...store.Subject) (changed <-chan struct{}, stop func()) {
	return s.hub.Follow(subjects...)
}

// History implements [store.Store].
func (s *Store) History() string { return store.NameHistory(s.file.History()) }

// Ping implements [store.Store].
func (s *Store) Ping(ctx context.Context) error {
	if err := s.file.Err(); err != nil {
		return wrap("ping", err)
	}
	var one int
	return wrap("ping", s.file.Read().QueryRowContext(ctx, "select 1").Scan(&one))
}

// Close implements [store.Store]. It does nothing, because the caller of Open owns the file.
func (s *Store) Close() error { return nil }

func wrap(what string, err error) error {
	if err == nil {
		return nil
	}
	return fmt.Errorf("sqlite: %s: %w", what, err)
}
