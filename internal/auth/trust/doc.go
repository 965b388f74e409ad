// Package trust manages API keys and revocations, and checks credentials against them.
//
// It answers from a cache, so that clients can connect while the database is unavailable or
// slow. It reloads for an unknown key, such as one just created, at most a few times a second.
//
// It fails closed: it admits no client before the first load, and rejects a key that the cache lacks.
package trust
