package sqlitefile

import "context"

// SetCheckpointStep overrides checkpointStep.
func (f *File) SetCheckpointStep(step int64) error {
	return f.Write(context.Background(), func(*Tx) error {
		f.checkpointAt, f.checkpointStep = step, step
		return nil
	})
}

// SetSpace replaces the result of [CheckSpace] for [File.Health].
func (f *File) SetSpace(result error) { f.checkSpace = func(string) error { return result } }
