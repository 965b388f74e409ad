// Package postgres implements [store.Store] on a PostgreSQL database that several gateways
// share. It uses a bounded pool of connections.
//
// Every call has a timeout, even if the database hangs, and no error text contains the
// password. [Open] rejects a database with another schema version; only [Migrate] changes the
// schema.
//
// The store uses only a server that accepts writes, and leaves one that stops doing so. Its
// lock and its notifications need connections that keep their session, so a transaction pooler
// needs [Options.DirectURL].
package postgres
