package cli

import (
	"context"
	"fmt"

	"github.com/aether-gateway/gateway/internal/app"
	"github.com/aether-gateway/gateway/internal/config"
	"github.com/aether-gateway/gateway/internal/store/binding"
	"github.com/aether-gateway/gateway/internal/streams/embedded"
)

const (
	// databaseCopies is how often the disk must hold the database: once for itself, for each of two backups, and
	// for the copy that a backup or an upgrade makes.
	databaseCopies = 4
	// The log and one workspace's quota each get this part of the disk, as a divisor, but at most maxShare.
	diskShares = 2 * databaseCopies
	maxShare   = 32 << 30
	// sizeStep is the unit of both sizes, and the smallest stream. After a move, RabbitMQ needs a segment of this size.
	sizeStep        = 16 << 20
	minInitialQuota = 64 << 20
)

// initialSizes are the sizes that init writes.
type initialSizes struct {
	// room is the size that the disk allows the log.
	room, streams int64
	stream, quota config.Size
}

func fitSizes(room, streams int64) initialSizes {
	share := min(room/diskShares, maxShare)
	stream := max(share/streams/sizeStep*sizeStep, sizeStep)
	quota := max(share/sizeStep*sizeStep, minInitialQuota)
	return initialSizes{room: room, streams: streams, stream: config.Size(stream), quota: config.Size(quota)}
}

// chooseSizes fits the sizes to the disk of a directory. Streams that the directory has keep their size.
func chooseSizes(ctx context.Context, cfg *config.Config, dir *app.DataDirectory) (initialSizes, error) {
	room, err := dir.RoomForLog(ctx)
	if err != nil {
		return initialSizes{}, fmt.Errorf("cannot measure the free space of %s: %w", dir.Path, err)
	}
	_ = app.AdoptPlacement(cfg, dir.Record.Placement) // serve reports missing rules
	sizes := fitSizes(room, app.Streams(cfg))
	if !dir.Record.Used() {
		return sizes, nil
	}
	former, found, err := binding.ReadStreamSize(ctx, dir.File.Read())
	if err == nil && !found { // an early release has not recorded the size, so keep all that is stored
		former, _, err = embedded.StoredBytes(ctx, dir.File)
		former = max(former, int64(sizes.stream))
	}
	sizes.stream = config.Size(former)
	return sizes, err
}

func (s initialSizes) print(p *program) {
	fmt.Fprintf(p.stdout, "The disk has room for %s, so each workspace gets a storage quota of %s.\n", byteSize(s.room), byteSize(int64(s.quota)))
	if size := s.streams * int64(s.stream); size > s.room/databaseCopies {
		fmt.Fprintf(p.stderr, "gateway: warning: the disk cannot hold a full log of %s and its backups, which need %d times that size together; "+
			"make room, or lower streams.retention.max_bytes\n", byteSize(size), databaseCopies)
	}
}
