package sqlitefile

import "os"

// checkpointStep bounds the write-ahead log, in bytes. SQLite checkpoints much earlier by
// itself, but restarts the log only while no reader uses it. Overlapping readers can prevent
// that indefinitely.
const checkpointStep = 64 << 20

// checkpoint truncates a write-ahead log that has reached checkpointAt. It waits briefly for
// readers, so an endless reader stalls the writer for 100 ms once per checkpointStep.
func (f *File) checkpoint(tx *Tx) {
	info, err := os.Stat(f.path + walSuffix)
	if err != nil || info.Size() < f.checkpointAt {
		return
	}
	f.checkpointAt = info.Size() + f.checkpointStep
	if tx.run("pragma busy_timeout = 100") != nil {
		return
	}
	var busy, logged, checkpointed int64
	err = tx.Get("pragma wal_checkpoint(truncate)", nil, &busy, &logged, &checkpointed)
	if err == nil && busy == 0 {
		f.checkpointAt = f.checkpointStep
	}
	_ = tx.run("pragma busy_timeout = " + busyTimeout)
}
