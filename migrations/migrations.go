// Package migrations holds the SQL that makes the store's tables, one
// directory per engine, in the form that goose reads. The two directories have
// the same files: what one engine's schema can keep, so can the other's.
//
// The up section of a released file is never changed; a change is a new file.
// Each new file is additive, and has a down section. The files up to the
// baseline have none. docs/internals/migrations.md has the rules.
package migrations

import (
	"embed"
	"io/fs"
)

//go:embed postgres/*.sql sqlite/*.sql
var embedded embed.FS

// Files has the directories postgres and sqlite.
var Files fs.FS = embedded
