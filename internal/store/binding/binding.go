// Package binding records which data directory and which PostgreSQL database belong together, so that a
// gateway never combines a store with the wrong log. Each of the two has one record in its table settings.
//
// The package reads and writes those records. The commands decide what a mismatch means.
package binding

import (
	"context"
	"database/sql"
	"encoding/json"
	"time"

	"github.com/aether-gateway/gateway/internal/store/migrate"
)

// Record is what one database says about its deployment. The zero value describes an unused database.
type Record struct {
	// Log is the random id of an embedded log. A directory has none while only gateway dev has used it.
	// A used PostgreSQL database without one belongs to RabbitMQ.
	Log string `json:"log,omitempty"`
	// Store is the random id of a store in PostgreSQL. A directory without one holds its own store.
	Store string `json:"store,omitempty"`
	// Moving marks an unfinished move: in PostgreSQL a copy on which no gateway has served, and in a
	// directory the remains of the store that has left it.
	Moving bool `json:"moving,omitempty"`

	// Placement is the fingerprint that the first start has stored, and Schema the newest applied
	// migration. [Write] ignores both.
	Placement string `json:"-"`
	Schema    int64  `json:"-"`
}

// Used reports whether the database belongs to a deployment.
func (r Record) Used() bool { return r.Placement != "" || r.Store != "" }

// HoldsStore reports whether a directory has a store of its own that a gateway has used.
func (r Record) HoldsStore() bool { return r.Placement != "" && r.Store == "" }

// Pairs reports whether a directory and a PostgreSQL database belong together.
func (r Record) Pairs(other Record) bool {
	return r.Store != "" && r.Store == other.Store && r.Log == other.Log
}

// DB is a handle, a connection or a transaction of either engine.
type DB interface {
	QueryRowContext(ctx context.Context, query string, args ...any) *sql.Row
	ExecContext(ctx context.Context, query string, args ...any) (sql.Result, error)
}

// settingsSchema is the migration that creates the table settings.
const settingsSchema = 5

// Read returns the record of a database, which may have any schema version or no tables. It changes nothing.
func Read(ctx context.Context, engine migrate.Engine, db DB) (Record, error) {
	versions, err := migrate.ReadVersions(ctx, engine, func(ctx context.Context, query string, dest *int64) error {
		return db.QueryRowContext(ctx, query).Scan(dest)
	})
	r := Record{Schema: versions.Applied}
	if err != nil || r.Schema < settingsSchema {
		return r, err
	}
	const query = `select coalesce((select value from settings where name = 'binding'), '{}'),
		coalesce((select value from settings where name = 'placement'), '')`
	var document string
	err = db.QueryRowContext(ctx, query).Scan(&document, &r.Placement)
	if err != nil {
		return r, err
	}
	err = json.Unmarshal([]byte(document), &r)
	return r, err
}

// Write replaces the record. The caller keeps gateways off the database.
func Write(ctx context.Context, db DB, r Record) error {
	return writeSetting(ctx, db, "binding", r)
}

func writeSetting(ctx context.Context, db DB, name string, value any) error {
	document, err := json.Marshal(value)
	if err != nil {
		return err
	}
	const statement = `insert into settings (name, value, changed_at) values ($1, $2, $3)
		on conflict (name) do update set value = excluded.value, changed_at = excluded.changed_at`
	_, err = db.ExecContext(ctx, statement, name, string(document), time.Now().UnixMilli())
	return err
}
