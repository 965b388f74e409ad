// Package tables implements the interfaces of package store once, in SQL that runs on both
// PostgreSQL and SQLite. It also rejects invalid input before that reaches a database.
//
// An engine provides a [DB] and embeds the [Tables] that [New] returns. This package imports no
// driver and opens no connection.
package tables
