//go:build release

package infra

import (
	"database/sql"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	_ "modernc.org/sqlite"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// oneServer returns a deployment that keeps everything in a directory.
func oneServer(t *testing.T) (d *deployment, dir string) {
	dir = t.TempDir()
	return deploy(t, "AETHER_DATA_DIR="+dir, "AETHER_POSTGRES_URL=", "AETHER_RABBITMQ_STREAM_URL="), dir
}

// zero overwrites a part of a file.
func zero(t *testing.T, path string, offset int64, size int) {
	t.Helper()
	f, err := os.OpenFile(path, os.O_WRONLY, 0)
	must(t, err)
	defer f.Close()
	_, err = f.WriteAt(make([]byte, size), offset)
	must(t, err)
}

func TestDoctorFindsADamagedPage(t *testing.T) {
	begin(t)
	d, dir := oneServer(t)
	g := d.serve()
	d.run(0, "doctor")
	g.stop()

	path := filepath.Join(dir, "aether.db")
	db, err := sql.Open("sqlite", path)
	must(t, err)
	var offset int64
	must(t, db.QueryRow("select (rootpage - 1) * page_size from sqlite_schema, pragma_page_size where name = 'pools'").Scan(&offset))
	must(t, db.Close())
	zero(t, path, offset, 8)
	wantText(t, "the report of doctor", d.run(1, "doctor"), "fails SQLite's quick_check")
}

func TestGatewayWaitsForItsFileVolume(t *testing.T) {
	begin(t)
	d, dir := oneServer(t)
	upload := func(g *gateway) error {
		c := d.agent("caller", g.GRPC)
		defer c.Close(bounded(t))
		_, err := c.Upload(bounded(t), client.Upload{Name: "bill", Content: strings.NewReader("EUR 100")})
		return err
	}
	g := d.serve()
	must(t, upload(g))
	g.stop()

	mountPoint, volume := filepath.Join(dir, "files"), filepath.Join(dir, "volume")
	must(t, os.Rename(mountPoint, volume))
	g = d.serve()
	if err := upload(g); client.CodeOf(err) != client.CodeUnavailable {
		t.Fatalf("an upload to the mount point: %v, want an outage", err)
	}
	wantText(t, "the report of doctor", d.run(1, "doctor"), "mount or restore the volume")
	must(t, os.Remove(mountPoint))
	must(t, os.Rename(volume, mountPoint))
	must(t, upload(g))
}

// fillBacklog stores messages for the offline agent, whose ids count from 0.
func (d *deployment) fillBacklog(g *gateway) {
	sender := d.agent("filler", g.GRPC)
	for i := range 40 {
		_, err := sender.Send(bounded(d.t), offline, make([]byte, 1000), client.WithMessageID(fmt.Sprint(i)))
		must(d.t, err)
	}
	must(d.t, sender.Close(bounded(d.t)))
}

func TestALostEndIsShownWithItsTime(t *testing.T) {
	begin(t)
	broker := testservices.NewBroker(t)
	d := deploy(t, "AETHER_RABBITMQ_STREAM_URL="+broker.URL())
	g := d.serve()
	powerFails := broker.Synced()
	d.fillBacklog(g)
	d.run(0, "doctor")
	g.stop()
	powerFails()
	broker.Start()

	started := time.Now().Truncate(time.Second)
	g = d.serve()
	must(t, d.agent("offline", g.GRPC).Close(bounded(t))) // a session waits until the gateway has checked the log
	g.stop()
	report := d.run(1, "doctor")
	loss := regexp.MustCompile(`partition 0 of the log has lost its end.* at (\S+)`).FindStringSubmatch(report)
	if loss == nil {
		t.Fatalf("doctor names no loss:\n%s", report)
	}
	found, err := time.Parse(time.RFC3339, loss[1])
	if err != nil || found.Before(started) || found.After(time.Now()) {
		t.Errorf("the loss has the time %s: %v", loss[1], err)
	}

	g = d.serve() // it has not seen the loss itself
	testwait.Eventually(t, "the metric", func() bool {
		_, metrics := get("http://" + g.ops + "/metrics")
		return strings.Contains(metrics, fmt.Sprint("aether_log_loss_timestamp_seconds ", float64(found.Unix())))
	})
	wantText(t, "the status", d.operator(g).run(0, "status"), loss[0])
}

func TestRepairOfAnUnreadableStream(t *testing.T) {
	begin(t)
	broker := testservices.NewBroker(t)
	d := deploy(t, "AETHER_RABBITMQ_STREAM_URL="+broker.URL(), "AETHER_STREAMS_SEGMENT_BYTES=8KiB")
	g := d.serve()
	d.fillBacklog(g)
	g.stop()
	broker.Kill()

	// The broker cannot parse the first chunk of a segment.
	segments, err := filepath.Glob(filepath.Join(broker.DataDir(), "*/stream/*/*[1-9]?.segment"))
	if err != nil || len(segments) < 3 {
		t.Fatalf("the segments from offset 10 on are %q: %v", segments, err)
	}
	const fileHeader, chunkHeader = 8, 48
	damaged := segments[1]
	zero(t, damaged, fileHeader, chunkHeader)
	offset := strings.TrimLeft(strings.TrimSuffix(filepath.Base(damaged), ".segment"), "0")
	broker.Start()

	g = d.start()
	report := d.run(1, "doctor")
	t.Log(report)
	wantText(t, "the report of doctor", report, "at offset "+offset+":", "#repairing-a-stream")
	g.awaitReady()
	exchange(t, d.agent("sender", g.GRPC), d.agent("receiver", g.GRPC), "before the repair")
	g.stop()
	broker.Kill()

	manual, err := os.ReadFile("../../docs/operate/troubleshooting.md")
	must(t, err)
	script := regexp.MustCompile("(?s)## Repairing a stream.*?```sh(.*?)```").FindSubmatch(manual)[1]
	broker.Shell(fmt.Sprintf("cd %q || exit; OFFSET=%s ASIDE=%q %s", filepath.Dir(damaged), offset, filepath.Join(t.TempDir(), "aside"), script))
	broker.Start()
	wantText(t, "the report of doctor", d.run(0, "doctor"), "read each stream to its end")

	g = d.serve()
	if m, err := d.agent("offline", g.GRPC).Receive(bounded(t)); err != nil || m.ID != "0" {
		t.Fatalf("the oldest message: %v, %v", m, err)
	}
	exchange(t, d.agent("later-sender", g.GRPC), d.agent("later-receiver", g.GRPC), "after the repair")
	wantText(t, "the report of doctor", d.run(1, "doctor"), "has lost its end")
}
