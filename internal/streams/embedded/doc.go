// Package embedded is a [streams.Driver] that stores the log in a [sqlitefile.File], for a gateway
// without a broker.
//
// Each entry is one row. Send queues the entry at its partition, and one job of the file's writer
// inserts all queued entries. The jobs of all partitions and of the store share a transaction and
// its sync. After the commit, the driver confirms the ids and wakes the consumers. They read recent
// entries from memory, and older ones from the file.
//
// The driver owns its tables, and the store's migrations do not touch them. The file's lock
// prevents two processes from sharing a log.
package embedded
