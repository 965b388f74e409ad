package cli

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/base/input"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// hasInput reports whether the command has a request or a reply.
func (c *callCmd) hasInput() bool { return c.Text != "" || c.Stdin || len(c.File) > 0 }

func (c *callCmd) uploadFiles(ctx context.Context, conn *client.Client) error {
	to, _ := address.Parse(c.To) // a reply goes to the client's workspace
	for _, path := range c.File {
		path = input.Path(path)
		if info, err := os.Stat(path); err == nil && !info.Mode().IsRegular() {
			return fmt.Errorf("--file: %s is not a regular file", path)
		}
		content, err := os.Open(path)
		if err != nil {
			return fmt.Errorf("--file: %w", err)
		}
		f, err := conn.Upload(ctx, client.Upload{Name: filepath.Base(path), Content: content, Workspace: to.Workspace()})
		if _ = content.Close(); err != nil {
			return fmt.Errorf("--file %s: %w", path, err)
		}
		c.uploads = append(c.uploads, f)
	}
	return nil
}

// discardFiles deletes the uploads that no call has taken.
func (c *callCmd) discardFiles(ctx context.Context) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), 2*time.Second)
	defer cancel()
	for _, f := range c.uploads {
		_ = f.Discard(ctx) // otherwise it expires
	}
}

var notInFileName = regexp.MustCompile(`[^\pL\pM\pN._-]+`)

// showFiles saves the files of an answer or gets their links, and lists them on standard error.
func (c *callCmd) showFiles(ctx context.Context, p *program, files []*client.File) (err error) {
	for i, f := range files {
		var place string
		if c.SaveFiles == "" {
			place, err = f.Link(ctx)
		} else {
			name := notInFileName.ReplaceAllString(strings.ToValidUTF8(f.Name[max(len(f.Name)-200, 0):], ""), "_")
			place = filepath.Join(input.Path(c.SaveFiles), fmt.Sprintf("%d-%s", i+1, name))
			err = saveFile(ctx, f, place)
		}
		if err != nil {
			return err
		}
		fmt.Fprintf(p.stderr, "file %q (%s): %s\n", f.Name, byteSize(f.Size), printable(place))
	}
	return nil
}

// saveFile replaces no file, and leaves no incomplete one.
func saveFile(ctx context.Context, f *client.File, path string) error {
	if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
		return err
	}
	out, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}
	if err := errors.Join(f.Download(ctx, out), out.Close()); err != nil {
		return errors.Join(err, os.Remove(path))
	}
	return nil
}

func describeFiles(ctx context.Context, files []*client.File) (list []map[string]any) {
	for _, f := range files {
		url, _ := f.Link(ctx) // showFiles reports a failure
		list = append(list, map[string]any{"id": f.ID, "name": f.Name, "media_type": f.MediaType, "size": f.Size, "url": url})
	}
	return list
}
