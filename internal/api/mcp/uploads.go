package mcp

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"encoding/base64"
	"io"
	"net/http"
	"regexp"

	"github.com/aether-gateway/gateway/internal/api/httpapi"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// uploadCost covers the buffers and the window of a request with uploads, in bytes.
const uploadCost = 2 << 20

// uploadURI matches a JSON string that is the URI of an upload.
var uploadURI = regexp.MustCompile(`"` + httpapi.FileURI + `([0-9a-f]+)"`)

// joinedBody is the body of a request to a joined server. MCP has no type for a file among the arguments,
// so the server gets the bytes of an upload in base64, in place of its URI.
type joinedBody struct {
	texts   [][]byte // before, between and after the uploads
	uploads []httpapi.Upload
}

// splitAtUploads returns the ids of the uploads that a body names, and the text around their URIs. It stops
// after one id too many.
func splitAtUploads(body []byte) (texts [][]byte, ids []string) {
	done := 0
	for at := 0; len(ids) <= access.MaxAttachments; {
		m := uploadURI.FindSubmatchIndex(body[at:])
		if m == nil {
			break
		}
		if quote := at + m[0]; quote == 0 || body[quote-1] != '\\' {
			texts, ids = append(texts, body[done:quote+1]), append(ids, string(body[at+m[2]:at+m[3]]))
			done = at + m[3]
		}
		at += m[1]
	}
	return append(texts, body[done:]), ids
}

func resolveUploads(ctx context.Context, body []byte) (b joinedBody, err error) {
	var ids []string
	if b.texts, ids = splitAtUploads(body); len(ids) == 0 {
		return b, nil
	}
	if b.uploads, err = httpapi.CallerOf(ctx).Uploads(ctx, ids); err != nil {
		return b, err
	}
	return b, httpapi.Keep(ctx, uploadCost)
}

// request returns a request that streams the body until that is closed or ctx ends.
func (b joinedBody) request(ctx context.Context, method string) (*http.Request, error) {
	r, err := http.NewRequestWithContext(ctx, method, "/", bytes.NewReader(b.texts[0]))
	if err != nil || len(b.uploads) == 0 {
		return r, err
	}
	for i, u := range b.uploads {
		r.ContentLength += (u.Size+2)/3*4 + int64(len(b.texts[i+1]))
	}
	out, in := io.Pipe()
	r.Body, r.GetBody = out, nil
	context.AfterFunc(ctx, func() { out.Close() })
	go func() { in.CloseWithError(b.write(ctx, in)) }()
	return r, nil
}

func (b joinedBody) write(ctx context.Context, to io.Writer) error {
	w := bufio.NewWriterSize(to, 64<<10) // it keeps its first error
	for i, u := range b.uploads {
		_, _ = w.Write(b.texts[i])
		content, err := u.Open(ctx)
		if err != nil {
			return err
		}
		encoder := base64.NewEncoder(base64.StdEncoding, w)
		_, err = io.CopyN(encoder, content, u.Size)
		if cmp.Or(err, encoder.Close(), content.Close()) != nil { // the cause may name the store
			return wireerr.New(wireerr.Unavailable, "an upload cannot be read from the file store")
		}
	}
	_, _ = w.Write(b.texts[len(b.uploads)])
	return w.Flush()
}
