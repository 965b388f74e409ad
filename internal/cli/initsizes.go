package cli

import (
	"context"
	"fmt"
	"log/slog"

	"github.com/aether-gateway/gateway/internal/app"
	"github.com/aether-gateway/gateway/internal/config"
	"github.com/aether-gateway/gateway/internal/store/binding"
	"github.com/aether-gateway/gateway/internal/streams/embedded"
)

const (
	// streamStep is the unit of a stream's size. It is eight of RabbitMQ's segments, so the size also suits a later move.
	streamStep      = 128 << 20
	maxInitialQuota = 32 << 30
	// quotasPerStream keeps one workspace's dead letters from filling their stream.
	quotasPerStream = 2
	// logShare is the part of the free disk that the log gets, as a divisor. The store and the files need the rest.
	logShare = 2
)

// initialSizes are the sizes that init writes.
type initialSizes struct {
	// room is the size that the disk allows the log.
	room, streams int64
	stream, quota config.Size
}

func fitSizes(room, streams int64) initialSizes {
	stream := room / logShare / streams / streamStep * streamStep
	stream = min(max(stream, streamStep), quotasPerStream*maxInitialQuota)
	return initialSizes{room: room, streams: streams, stream: config.Size(stream), quota: config.Size(stream / quotasPerStream)}
}

// chooseSizes fits the sizes to the disk of a directory. It never shrinks the streams that the directory has.
func chooseSizes(ctx context.Context, cfg *config.Config, dir *app.DataDirectory) (initialSizes, error) {
	room, err := dir.RoomForLog(ctx)
	if err != nil {
		return initialSizes{}, fmt.Errorf("cannot measure the free space of %s: %w", dir.Path, err)
	}
	_ = app.AdoptPlacement(cfg, slog.New(slog.DiscardHandler), dir.Record.Placement) // serve reports missing rules
	sizes := fitSizes(room, app.Streams(cfg))
	if !dir.Record.Used() {
		return sizes, nil
	}
	former, found, err := binding.ReadStreamSize(ctx, dir.File.Read())
	if err == nil && !found {
		former, err = embedded.StoredBytes(ctx, dir.File)
	}
	if unlimited := found && former == 0; unlimited || config.Size(former) > sizes.stream {
		sizes.stream = config.Size(former)
	}
	return sizes, err
}

func (s initialSizes) print(p *program) {
	fmt.Fprintf(p.stdout, "The disk has room for %s, so each workspace gets a storage quota of %s.\n", byteSize(s.room), byteSize(int64(s.quota)))
	if size := s.streams * int64(s.stream); size > s.room {
		fmt.Fprintf(p.stderr, "gateway: warning: the disk cannot hold a full log of %s; make room, or lower streams.retention.max_bytes\n", byteSize(size))
	}
}
