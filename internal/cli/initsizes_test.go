//go:build integration

package cli

import (
	"database/sql"
	"fmt"
	"math"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/config"
)

func TestInitialSizesFitTheDisk(t *testing.T) {
	t.Parallel()
	for room, want := range map[int64]string{
		0: "16MiB 64MiB", 1 << 30: "16MiB 128MiB", 19 << 30: "480MiB 2432MiB", 100 << 30: "2560MiB 12800MiB", math.MaxInt64: "6544MiB 32GiB",
	} {
		if s := fitSizes(room, 5); s.stream.String()+" "+s.quota.String() != want {
			t.Errorf("%d bytes get %s and %s, want %s", room, s.stream, s.quota, want)
		}
	}
	if out := succeed(t, nil, "doctor", "--config", initSite(t).config()); !strings.Contains(out, "the disk has room for") || strings.Contains(out, "finished messages count") {
		t.Errorf("doctor:\n%s", out)
	}
}

// The first backup, the second one and its temporary copy each take as much as the database, if that does not
// compress. An upgrade's copy later takes the place of the temporary one.
func TestTwoBackupsAndACopyFitBesideAFullLogAndAFullWorkspace(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ gib, partitions int64 }{{1, 4}, {2, 1}, {6, 4}, {6, 32}, {35, 4}, {35, 256}, {100, 1}, {500, 4}, {20_000, 4}} {
		s := fitSizes(c.gib<<30, c.partitions+1)
		database := s.streams*int64(s.stream) + int64(s.quota)
		if 4*database > s.room {
			t.Errorf("%+v: the database can take %s", c, byteSize(database))
		}
		// Otherwise finished messages alone could fill a workspace while they count.
		if messages := c.partitions * int64(s.stream); messages >= int64(s.quota) {
			t.Errorf("%+v: the streams of messages hold %s, and the quota is %s", c, byteSize(messages), s.quota)
		}
	}
}

func TestInitialQuotaHoldsTwoYearsOfChats(t *testing.T) {
	t.Parallel()
	const turnsPerDay, bytesPerTurn = 580, 10_000
	for _, partitions := range []int64{1, 4, 256} {
		if days := fitSizes(35<<30, partitions+1).quota / (turnsPerDay * bytesPerTurn); days < 2*365 {
			t.Errorf("with %d partitions, the quota is full after %d days", partitions, days)
		}
	}
}

func TestInitWarnsUnlessBackupsFitBesideAFullLog(t *testing.T) {
	t.Parallel()
	kept := func(stream config.Size) initialSizes {
		s := fitSizes(8<<30, 2)
		s.stream = stream
		return s
	}
	for sizes, warns := range map[initialSizes]bool{
		fitSizes(1<<30, 5): false, fitSizes(200<<20, 5): true, fitSizes(6<<30, 257): true, kept(1 << 30): false, kept(2 << 30): true,
	} {
		var stdout, stderr strings.Builder
		sizes.print(&program{stdout: &stdout, stderr: &stderr})
		if strings.Contains(stderr.String(), "lower streams.retention.max_bytes") != warns {
			t.Errorf("%+v: got %q, want a warning: %t", sizes, &stderr, warns)
		}
	}
}

func TestInitKeepsTheSizeOfExistingStreams(t *testing.T) {
	t.Parallel()
	for _, size := range []string{"1MiB", "1000TiB", "0"} {
		data := t.TempDir()
		launchDev(t, data, "--config", write(t, t.TempDir()+"/dev.yaml", "streams.retention.max_bytes: "+size)).stop(t)
		cfg, err := config.Load(config.Options{Mode: config.Serve, File: initSite(t, "--data-dir", data).config()})
		noError(t, err)
		if got := cfg.Streams.Retention.MaxBytes.String(); got != size {
			t.Errorf("streams of %s get %s", size, got)
		}
	}
}

// Beside streams of this size, the free space of any disk is next to nothing, as if a large file had taken it. The
// test fills a stream by changing its recorded size.
func TestFullLogNeedsNoRoomForDeadLetters(t *testing.T) {
	t.Parallel()
	const stream, deadLetters = 1000 << 40, 4
	for name, c := range map[string]struct {
		empty     int // the only stream that is not full
		fallsBack bool
	}{
		"no dead letters":                      {deadLetters, false},
		"dead letters make no room for others": {0, true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := initSite(t).with(fmt.Sprint("AETHER_STREAMS_RETENTION_MAX_BYTES=", stream))
			s.serve().stop(t)
			onSQLite(t, s.data, func(db *sql.DB) error {
				_, err := db.Exec("update log_partition set bytes = $1 where partition <> $2", stream, c.empty)
				return err
			})
			for _, out := range []string{s.operate(s.serve(), "status"), succeed(t, s.environ, "doctor", "--config", s.config())} {
				if strings.Contains(out, "because the disk cannot hold") != c.fallsBack {
					t.Errorf("want that finished messages count: %t\n%s", c.fallsBack, out)
				}
			}
		})
	}
}
