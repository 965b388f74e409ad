package embedded

import (
	"context"

	"github.com/aether-gateway/gateway/internal/streams"
)

// Pick implements [streams.Driver].
func (d *Driver) Pick(ctx context.Context, partition int, offset uint64, visit streams.Picker) error {
	if partition < 0 || partition >= len(d.partitions) {
		return errPartition
	}
	var room [1]streams.Entry
	for more := true; more; {
		if d.closed.Load() {
			return streams.ErrClosed
		}
		found, _, err := d.partitions[partition].read(ctx, offset, offset+1, room[:0])
		if err != nil {
			return err
		}
		if len(found) == 0 {
			return streams.ErrNoEntry
		}
		offset, more = visit(found[0])
	}
	return nil
}
