package app

import (
	"context"

	"github.com/aether-gateway/gateway/internal/config"
	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/internal/streams/embedded"
)

// Streams returns the number of the log's streams, including that of the dead letters.
func Streams(cfg *config.Config) int64 { return int64(gateway.Placement(cfg).Count()) + 1 }

// LogSize returns the size that the log can reach although no workspace is full, or 0 if the streams have no limit.
// The disk must hold that size before the storage quota may ignore finished messages. Dead letters always count
// against a quota, so their stream is included only if there is none.
func LogSize(cfg *config.Config) int64 {
	streams := Streams(cfg)
	if cfg.Limits.StoredBytesPerWorkspace > 0 {
		streams--
	}
	return streams * int64(cfg.Streams.Retention.MaxBytes)
}

// RoomForLog returns the size that the directory's messages can reach before the disk is full. The space that dead
// letters take is not available for that. File must be open.
func (d *DataDirectory) RoomForLog(ctx context.Context) (int64, error) {
	free, err := freeSpace(d.Path)
	if err != nil {
		return 0, err
	}
	all, deadLetters, err := embedded.StoredBytes(ctx, d.File)
	return free + all - deadLetters, err
}
