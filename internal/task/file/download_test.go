package file_test

import (
	"bytes"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/store/blob"
	"github.com/aether-gateway/gateway/internal/task/file"
)

func TestNoReaderCompletesAChangedFile(t *testing.T) {
	t.Parallel()
	f, ctx, dir := setup(t), t.Context(), t.TempDir()
	f.Service = file.New(file.Options{Store: f.db, Blobs: must(blob.OpenDirectory(dir))})
	for _, padding := range []string{"", strings.Repeat(" ", 200_000)} {
		text := "EUR 100" + padding
		id := must(f.upload(f.announce(uint64(len(text))), text)).GetId()
		download := func(offset int) (string, error) {
			transfer := must(f.Begin(ctx, must(f.Link(ctx, id, "ann")).GetTicket(), file.Down, nil))
			defer transfer.Close()
			var got bytes.Buffer
			err := transfer.Send(uint64(offset), func(chunk []byte) error {
				_, err := got.Write(chunk)
				return err
			})
			return got.String(), err
		}
		if got, err := download(5); got != text[5:] || err != nil {
			t.Errorf("the intact file gave %.10q, %v", got, err)
		}

		must(0, os.WriteFile(filepath.Join(dir, id), []byte("EUR 900"+padding), 0o600))
		for _, offset := range []int{0, 5, len(text) - 1} {
			if got, err := download(offset); offset+len(got) == len(text) || !strings.Contains(fmt.Sprint(err), "is damaged") {
				t.Errorf("a download from %d gave %.10q, %v", offset, got, err)
			}
		}
		content := must(f.Open(ctx, id))
		if _, err := io.ReadFull(content, make([]byte, len(text))); !strings.Contains(fmt.Sprint(err), "is damaged") {
			t.Errorf("a read of exactly the file's size: %v", err)
		}
		content.Close()
	}
}
