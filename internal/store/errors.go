package store

import (
	"errors"
	"fmt"
)

var (
	// ErrRange rejects a value outside its range, such as a position or epoch above 2^63-1. The
	// call has changed nothing.
	ErrRange = errors.New("store: a number exceeds 2^63-1")
	// ErrText rejects a string that is not valid UTF-8 or contains a zero byte. The call has
	// changed nothing.
	ErrText = errors.New("store: a string is not valid UTF-8 or contains a zero byte")
	// ErrFenced rejects a session that begins after one with a newer epoch. The call has
	// changed nothing.
	ErrFenced = errors.New("store: a session with a newer epoch has begun")
	// ErrOverride rejects an unknown [Override].
	ErrOverride = errors.New("store: invalid membership override")
	// ErrRevoked rejects a revocation with an unknown kind or without an id.
	ErrRevoked = errors.New("store: invalid revocation kind")
	// ErrNotFound reports that the row to read or change does not exist.
	ErrNotFound = errors.New("store: not found")
	// ErrFull rejects a write that would exceed a limit.
	ErrFull = errors.New("store: limit reached")
	// ErrActive rejects the launch of an identity that already has an active launch.
	ErrActive = errors.New("store: another launch of it is active")
	// ErrEffect rejects a rule whose effect is neither "allow" nor "deny".
	ErrEffect = errors.New("store: invalid rule effect")
	// ErrCursor rejects a cursor beyond the latest change, such as one from before a restore of
	// the database.
	ErrCursor = errors.New("store: the cursor is beyond the latest change; reload")
)

// NameError rejects a name that must be unique and is in use.
type NameError struct {
	Name string
	// ID identifies the row that has the name.
	ID string
}

func (e *NameError) Error() string {
	return fmt.Sprintf("store: %q is already the name of %s", e.Name, e.ID)
}

// SchemaError reports that this program cannot use the schema of a database.
type SchemaError struct {
	// Have is the database's version, or 0 for an empty database. Want is the version that this
	// program needs.
	Have, Want int64
	// NotFinal is set if all migrations are applied, but the version Want is not final. Have is then the
	// newest final version.
	NotFinal bool
}

func (e *SchemaError) Error() string {
	if e.NotFinal {
		return fmt.Sprintf("store: the upgrade of the database to schema version %d is not final, and this gateway needs that: "+
			`run "gateway migrate up"`, e.Want)
	}
	if e.Have > e.Want {
		return fmt.Sprintf("store: the database has schema version %d, this gateway supports up to %d: a newer gateway migrated it; install that version", e.Have, e.Want)
	}
	return fmt.Sprintf("store: the database has schema version %d, this gateway needs %d: "+
		`run "gateway migrate up"`, e.Have, e.Want)
}

// NotFinalError reports a feature that cannot be used while a rollback to the previous release is possible.
type NotFinalError struct {
	// Feature is the name that users know, such as a configuration key.
	Feature string
}

func (e *NotFinalError) Error() string {
	return e.Feature + " needs a finalised database, because a gateway of the previous release would not respect it: " +
		`upgrade all gateways without it, and then run "gateway migrate finalize"`
}
