// Package s3 keeps the bytes of files in a bucket of S3 or a compatible server.
package s3

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"path"
	"regexp"
	"strings"

	"github.com/minio/minio-go/v7"
	"github.com/minio/minio-go/v7/pkg/credentials"
	"github.com/minio/minio-go/v7/pkg/s3utils"

	"github.com/aether-gateway/gateway/internal/base/input"
	"github.com/aether-gateway/gateway/internal/store/blob"
)

// Bucket is a [blob.Store] with one object for each blob.
type Bucket struct {
	client       *minio.Core
	transport    *http.Transport
	name, prefix string
}

var (
	_ blob.Store     = (*Bucket)(nil)
	_ blob.Versioned = (*Bucket)(nil)
)

// New returns the bucket at s3://[KEY:SECRET@]BUCKET[/PREFIX][?endpoint=URL&region=NAME&credentials=iam].
// It makes no request, and its errors contain no secret. The caller closes the bucket.
func New(location string, rawEnv func(string) string) (*Bucket, error) {
	getenv := func(name string) string { return input.Unquote(rawEnv(name)) }
	u, err := url.Parse(location)
	if err != nil || s3utils.CheckValidBucketName(u.Host) != nil || u.Port() != "" {
		return nil, errors.New("must name a bucket, as in s3://BUCKET/PREFIX?endpoint=https://HOST:PORT")
	}
	query, err := url.ParseQuery(u.RawQuery)
	if err != nil {
		return nil, errors.New("has malformed parameters")
	}
	for name := range query {
		if name != "endpoint" && name != "region" && (name != "credentials" || query.Get(name) != "iam") {
			return nil, errors.New("has an unknown parameter; the supported ones are endpoint, region and credentials=iam")
		}
	}
	endpoint, err := url.Parse(cmp.Or(query.Get("endpoint"), getenv("AWS_ENDPOINT_URL_S3"), getenv("AWS_ENDPOINT_URL"), "https://s3.amazonaws.com"))
	if err != nil || endpoint.Scheme != "http" && endpoint.Scheme != "https" || endpoint.User != nil || strings.Trim(endpoint.Path, "/") != "" {
		return nil, errors.New("has an endpoint that is not of the form https://HOST:PORT")
	}
	named := regionName.FindString(s3utils.GetRegionFromURL(*endpoint))
	o := &minio.Options{Secure: endpoint.Scheme == "https", Region: cmp.Or(query.Get("region"), named, getenv("AWS_REGION")), MaxRetries: 3}
	if o.Creds, err = credentialsOf(u, getenv); err != nil {
		return nil, err
	}
	b := &Bucket{name: u.Host, prefix: strings.Trim(u.Path, "/")}
	if b.transport, err = minio.DefaultTransport(o.Secure); err != nil {
		return nil, err
	}
	o.Transport = b.transport
	if b.client, err = minio.NewCore(endpoint.Host, o); err != nil {
		return nil, err
	}
	if named != "" {
		b.keepHost(endpoint.Host)
	}
	return b, nil
}

// regionName matches a region of AWS. The library also takes other words in a host, such as "accelerate", for one.
var regionName = regexp.MustCompile(`^[a-z]+(-[a-z]+)+-[0-9]+$`)

// keepHost stops the library from replacing a regional host of AWS with the dual-stack one in its own list of regions.
// A firewall or a private DNS zone may know only the given name.
func (b *Bucket) keepHost(host string) {
	b.client.SetS3EnableDualstack(strings.Contains(host, ".dualstack."))
	// This setting only fixes the host, even for a region that the list lacks. It rejects a bucket with a dot.
	if !strings.Contains(b.name, ".") {
		b.client.SetS3TransferAccelerate(host)
	}
}

// credentialsOf asks the machine's metadata service only if the URL says so.
func credentialsOf(u *url.URL, getenv func(string) string) (*credentials.Credentials, error) {
	if u.Query().Has("credentials") {
		return credentials.NewIAM(""), nil
	}
	key, secret, token := getenv("AWS_ACCESS_KEY_ID"), getenv("AWS_SECRET_ACCESS_KEY"), getenv("AWS_SESSION_TOKEN")
	if u.User != nil {
		key, token = u.User.Username(), ""
		secret, _ = u.User.Password()
	}
	if key == "" || secret == "" {
		return nil, errors.New("has no credentials: set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, write s3://KEY:SECRET@BUCKET, or add ?credentials=iam")
	}
	return credentials.NewStaticV4(key, secret, token), nil
}

// Close ends the idle connections.
func (b *Bucket) Close() error {
	b.transport.CloseIdleConnections()
	return nil
}

// Put implements [blob.Store]. It uses one request, which needs no buffer for a part and leaves no parts
// after a crash.
func (b *Bucket) Put(ctx context.Context, id string, r io.Reader, size int64) error {
	body := io.LimitReader(r, size)
	if memory, ok := r.(*bytes.Reader); ok {
		// The library retries a request only if it can rewind the body.
		body = io.NewSectionReader(memory, memory.Size()-int64(memory.Len()), size)
	}
	_, err := b.client.Client.PutObject(ctx, b.name, path.Join(b.prefix, id), body, size, minio.PutObjectOptions{DisableMultipart: true})
	return classify(err)
}

// Open implements [blob.Store].
func (b *Bucket) Open(ctx context.Context, id string, offset int64) (io.ReadCloser, error) {
	var o minio.GetObjectOptions
	if offset > 0 {
		if err := o.SetRange(offset, 0); err != nil {
			return nil, err
		}
	}
	body, _, header, err := b.client.GetObject(ctx, b.name, path.Join(b.prefix, id), o)
	if minio.ToErrorResponse(err).StatusCode == http.StatusRequestedRangeNotSatisfiable {
		return http.NoBody, nil // a truncated object ends early, as it does in a directory
	}
	if err == nil && offset > 0 && header.Get("Content-Range") == "" { // a proxy may ignore the range
		if _, err := io.CopyN(io.Discard, body, offset); err != nil {
			return nil, errors.Join(err, body.Close())
		}
	}
	return body, classify(err)
}

// Delete implements [blob.Store].
func (b *Bucket) Delete(ctx context.Context, id string) error {
	err := classify(b.client.RemoveObject(ctx, b.name, path.Join(b.prefix, id), minio.RemoveObjectOptions{}))
	if errors.Is(err, blob.ErrNotFound) {
		return nil
	}
	return err
}

// KeepsVersions implements [blob.Versioned]. A bucket whose versioning is suspended still keeps the
// objects that were written before.
func (b *Bucket) KeepsVersions(ctx context.Context) (bool, error) {
	versioning, err := b.client.GetBucketVersioning(ctx, b.name)
	return versioning.Enabled() || versioning.Suspended(), err
}

func classify(err error) error {
	switch response := minio.ToErrorResponse(err); {
	case response.Code == minio.NoSuchKey:
		return blob.ErrNotFound
	case response.StatusCode == http.StatusInsufficientStorage, strings.Contains(response.Code, "QuotaExceeded"):
		return fmt.Errorf("%w: %w", blob.ErrFull, err)
	}
	return err
}
