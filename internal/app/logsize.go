package app

import (
	"context"

	"github.com/aether-gateway/gateway/internal/config"
	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/internal/streams/embedded"
)

// Streams returns the number of the log's streams, including that of the dead letters.
func Streams(cfg *config.Config) int64 { return int64(gateway.Placement(cfg).Count()) + 1 }

// LogSize returns the size of the log when all its streams are full, or 0 if they have no limit.
func LogSize(cfg *config.Config) int64 { return Streams(cfg) * int64(cfg.Streams.Retention.MaxBytes) }

// RoomForLog returns the size that the directory's log can reach before the disk is full. File must be open.
func (d *DataDirectory) RoomForLog(ctx context.Context) (int64, error) {
	free, err := freeSpace(d.Path)
	if err != nil {
		return 0, err
	}
	stored, err := embedded.StoredBytes(ctx, d.File)
	return free + stored, err
}
