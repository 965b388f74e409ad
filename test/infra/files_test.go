//go:build release

package infra

import (
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/minio/minio-go/v7"
	"github.com/minio/minio-go/v7/pkg/credentials"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// A fileStore returns files.url, and a function that counts the store's files.
type fileStore func(*testing.T) (url string, count func() int)

func sharedDirectory(t *testing.T) (string, func() int) {
	t.Helper()
	dir := t.TempDir()
	return dir, func() int {
		entries, err := os.ReadDir(dir)
		must(t, err)
		return len(entries)
	}
}

func seaweedBucket(t *testing.T) (string, func() int) {
	t.Helper()
	install := exec.CommandContext(t.Context(), "../tools/install/seaweedfs.sh")
	install.Stderr = t.Output()
	program, err := install.Output()
	must(t, err)
	port := testservices.FreePortRange(t, 8)
	args := strings.Fields("server -master.telemetry=false -ip=127.0.0.1 -ip.bind=127.0.0.1 -dir=. -master.peers=none -master.volumeSizeLimitMB=256 " +
		"-volume.max=32 -volume.minFreeSpace=1MiB -s3 -s3.config=s3.json -s3.port.iceberg=0 -s3.localSocket=s3.sock -filer.localSocket=filer.sock")
	for i, part := range []string{"s3", "master", "volume", "filer"} {
		args = append(args, fmt.Sprintf("-%s.port=%d", part, port+2*i), fmt.Sprintf("-%s.port.grpc=%d", part, port+2*i+1))
	}
	testservices.StartDaemon(t, testservices.DaemonOptions{Program: strings.TrimSpace(string(program)), Args: args, Port: port, Files: map[string]string{
		"s3.json": `{"identities": [{"name": "test", "credentials": [{"accessKey": "key", "secretKey": "password"}], "actions": ["Admin"]}]}`,
	}})
	s3 := seaweedClient(t, loopback(port))
	testwait.Eventually(t, "the bucket", func() bool { return s3.MakeBucket(t.Context(), "files", minio.MakeBucketOptions{}) == nil })
	return "s3://key:password@files/calls?endpoint=http://" + loopback(port), func() (n int) {
		for object := range s3.ListObjects(bounded(t), "files", minio.ListObjectsOptions{Recursive: true}) {
			if must(t, object.Err); !strings.HasSuffix(object.Key, "/") {
				n++
			}
		}
		return n
	}
}

func seaweedClient(t *testing.T, addr string) *minio.Client {
	t.Helper()
	s3, err := minio.New(addr, &minio.Options{Creds: credentials.NewStaticV4("key", "password", ""), Region: "us-east-1", Transport: &http.Transport{DisableKeepAlives: true}})
	must(t, err)
	return s3
}

// memory returns a field of the process's status, in bytes.
func (g *gateway) memory(field string) (kib int) {
	status, err := os.ReadFile(fmt.Sprintf("/proc/%d/status", g.PID()))
	must(g.t, err)
	_, rest, _ := strings.Cut(string(status), field+":")
	_, err = fmt.Sscan(rest, &kib)
	must(g.t, err)
	return kib << 10
}

// brokenDisk fails when few bytes are left.
type brokenDisk struct{ *bytes.Reader }

func (b brokenDisk) Read(p []byte) (int, error) {
	if b.Len() < 1<<20 {
		return 0, errors.New("bad sector")
	}
	return b.Reader.Read(p)
}

func TestLargestFileThroughTwoGateways(t *testing.T) {
	t.Parallel()
	data := make([]byte, 100<<20+1)
	_, _ = rand.NewChaCha8([32]byte{}).Read(data)
	for name, store := range map[string]fileStore{"directory": sharedDirectory, "S3": seaweedBucket} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			passLargestFile(t, store, data)
		})
	}
}

func passLargestFile(t *testing.T, store fileStore, tooLarge []byte) {
	t.Helper()
	url, count := store(t)
	d := deploy(t, "AETHER_REDIS_URL="+testservices.Redis(t).URL(), "AETHER_FILES_URL="+url, "AETHER_LIMITS_STORED_BYTES_PER_WORKSPACE=250MiB")
	a, b := d.pair()
	caller, stranger, worker := d.agent("caller", a.GRPC), d.agent("stranger", a.GRPC), d.agent("worker", b.GRPC)
	to, largest := "ag::"+workspace+"::worker::1", tooLarge[1:]
	go worker.Serve(t.Context(), func(ctx context.Context, call *client.Call) error { //nolint:errcheck // it ends with the test
		data, err := call.Files[0].Bytes(ctx)
		return errors.Join(err, call.WriteFile(ctx, client.Upload{Name: "in/../" + call.Files[0].Name, Content: bytes.NewReader(data)}))
	})
	before := map[*gateway]int{a: a.memory("VmRSS"), b: b.memory("VmRSS")}

	sent, err := caller.Upload(bounded(t), client.Upload{Name: "a.bin", Content: bytes.NewReader(largest)})
	must(t, err)
	answer, err := caller.Call(bounded(t), to, "", client.WithFiles(sent), client.InConversation("c"))
	must(t, err)
	_, err = answer.Text(bounded(t))
	must(t, err)
	got, want := sha256.New(), sha256.Sum256(largest)
	must(t, answer.Files()[0].Download(bounded(t), got))
	if !bytes.Equal(got.Sum(nil), want[:]) {
		t.Error("the file has changed")
	}
	for g, resident := range before {
		growth := g.memory("VmHWM") - resident
		if t.Logf("a gateway grew by %.1f MiB", float64(growth)/(1<<20)); growth >= 32<<20 {
			t.Error("the limit is 32 MiB")
		}
	}

	for cause, content := range map[string]io.ReadSeeker{
		"files.max_size": bytes.NewReader(tooLarge), "bad sector": brokenDisk{bytes.NewReader(largest[:12<<20])}, "ERR_QUOTA_EXCEEDED": bytes.NewReader(largest),
	} {
		_, err := caller.Upload(bounded(t), client.Upload{Content: content})
		wantText(t, "the error of the upload", fmt.Sprint(err), cause)
	}
	_, err = stranger.File(bounded(t), sent.ID, answer.ID)
	wantText(t, "a stranger's download", fmt.Sprint(err), "ERR_NOT_FOUND")
	_, err = stranger.Call(bounded(t), to, "", client.WithFiles(answer.Files()...))
	wantText(t, "a stranger's attachment", fmt.Sprint(err), "ERR_PERMISSION_DENIED")
	wantText(t, "doctor", d.run(0, "doctor"), "wrote, read and deleted a test file", "has a sample of the database's files")
	wantText(t, "doctor with another store", d.with("AETHER_FILES_URL="+t.TempDir()).run(1, "doctor"), "the file store does not return it")
	for right, wrong := range map[string]string{":password@": ":mistaken@", "endpoint=": "zone=a&endpoint="} {
		if strings.Contains(url, right) {
			wantText(t, "doctor with "+wrong, d.with("AETHER_FILES_URL="+strings.Replace(url, right, wrong, 1)).run(1, "doctor"), "files.url")
		}
	}
	testwait.Eventually(t, "only the call's files to remain", func() bool { return count() == 2 })
	must(t, caller.DeleteConversation(bounded(t), workspace, "c"))
	testwait.Eventually(t, "the files to expire with their call", func() bool { return count() == 0 })

	dir := t.TempDir()
	for _, text := range []string{"", "note"} {
		d.with("AETHER_ADDR="+a.GRPC, "AETHER_TOKEN="+d.agentOptions("cli"+text, a.GRPC).Token).
			run(0, "call", "--to", to, "--file", writeFile(t, text+".txt", text), "--save-files", dir)
		if saved, err := os.ReadFile(filepath.Join(dir, "1-in_.._"+text+".txt")); err != nil || string(saved) != text {
			t.Errorf("gateway call saved %q, %v", saved, err)
		}
	}
}

func TestOneServerKeepsItsFilesInABucket(t *testing.T) {
	t.Parallel()
	url, count := seaweedBucket(t)
	d := deploy(t, "AETHER_DATA_DIR="+t.TempDir(), "AETHER_FILES_URL="+url, "AETHER_POSTGRES_URL=", "AETHER_RABBITMQ_STREAM_URL=")
	upload := func(total int) {
		g := d.serve()
		defer g.stop()
		caller := d.agent("caller", g.GRPC)
		_, err := caller.Upload(bounded(t), client.Upload{Name: "desk.png", Content: strings.NewReader("a photo")})
		must(t, errors.Join(err, caller.Close(bounded(t))))
		testwait.Eventually(t, "the file in the bucket", func() bool { return count() == total })
		wantText(t, "doctor", d.run(0, "doctor"), "has a sample of the database's files")
	}
	upload(1)
	d = d.with("AETHER_POSTGRES_URL=" + testservices.Postgres(t).URL())
	d.run(0, "move")
	upload(2)
}
