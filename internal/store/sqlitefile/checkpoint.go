package sqlitefile

import (
	"context"
	"fmt"
	"os"
)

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

// CheckWAL returns an error while the write-ahead log is beyond its bound.
func (f *File) CheckWAL() error {
	info, err := os.Stat(f.path + walSuffix)
	if err == nil && info.Size() >= f.checkpointStep {
		return fmt.Errorf("%s has %d MiB, and grows while another program, such as a backup or a SQLite shell, keeps a read open: wait for that program, or end it",
			f.path+walSuffix, info.Size()>>20)
	}
	return nil
}

// TrimWAL truncates a write-ahead log that a reader has let grow, and returns [File.CheckWAL]. The file's owner
// calls it periodically: once the reader has ended, the log stops growing, and so never reaches checkpointAt.
func (f *File) TrimWAL(ctx context.Context) error {
	if f.CheckWAL() == nil {
		return nil
	}
	err := f.forceCheckpoint(ctx)
	if err != nil {
		return err
	}
	return f.CheckWAL()
}

// forceCheckpoint makes the writer attempt a checkpoint, and waits for that.
func (f *File) forceCheckpoint(ctx context.Context) error {
	err := f.Write(ctx, func(*Tx) error {
		f.checkpointAt = 0
		return nil
	})
	if err != nil {
		return err
	}
	return f.Write(ctx, func(*Tx) error { return nil }) // the checkpoint precedes the next job
}
