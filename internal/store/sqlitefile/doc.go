// Package sqlitefile owns the SQLite file that the embedded log and the embedded store share.
// It knows no tables.
//
// Every write is a job for one writer goroutine. The writer takes all queued jobs and runs them
// in one transaction, with one sync of the disk (group commit). Each job can be undone alone, so
// its failure does not affect the others. Reads use a pool of read-only connections and never
// wait for the writer.
//
// [Open] fails if another process has the file open, or if it cannot verify the durability
// settings (write-ahead log, synchronous=FULL).
package sqlitefile
