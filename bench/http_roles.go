package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"net/http"
	"net/http/httputil"
	"net/url"
	"os"
	"strconv"
	"sync"

	"github.com/aether-gateway/gateway/client"
)

// The children of the HTTP cell.
const (
	roleOrigin = "origin"
	roleProxy  = "reverse-proxy"
	// upstreamVariable holds the address to which a reverse proxy forwards.
	upstreamVariable = "BENCH_UPSTREAM"
)

var bodyBlock = sync.OnceValue(func() []byte {
	block := make([]byte, 64<<10)
	_, _ = rand.NewChaCha8([32]byte{}).Read(block) // it never fails
	return block
})

// writeBody writes the body of a size, in blocks of 64 KiB.
func writeBody(w io.Writer, size int) error {
	for block := bodyBlock(); size > 0; size -= len(block) {
		if _, err := w.Write(block[:min(size, len(block))]); err != nil {
			return err
		}
	}
	return nil
}

// serveBody responds with as many bytes as the path says.
func serveBody(w http.ResponseWriter, r *http.Request) {
	size, err := strconv.Atoi(r.URL.Path[1:])
	if err != nil {
		http.NotFound(w, r)
		return
	}
	w.Header().Set("Content-Type", "application/octet-stream")
	w.Header().Set("Content-Length", strconv.Itoa(size))
	_ = writeBody(w, size) // the caller sees a short body
}

// serveOrigin serves the same handler on a port and through the SDK.
func serveOrigin(ctx context.Context, l net.Listener) error {
	handler := http.HandlerFunc(serveBody)
	c, err := client.Connect(ctx, client.Options{
		Addr: os.Getenv("AETHER_ADDR"), Token: os.Getenv("AETHER_TOKEN"), Identity: httpTarget(nameHTTPTwo), HTTPHandler: handler,
	})
	if err != nil {
		return err
	}
	defer c.Close(ctx) //nolint:errcheck // the process ends
	return serveHTTP(ctx, l, handler)
}

// serveProxy runs httputil.ReverseProxy with its defaults.
func serveProxy(ctx context.Context, l net.Listener) error {
	return serveHTTP(ctx, l, httputil.NewSingleHostReverseProxy(&url.URL{Scheme: "http", Host: os.Getenv(upstreamVariable)}))
}

func serveHTTP(ctx context.Context, l net.Listener, h http.Handler) error {
	defer context.AfterFunc(ctx, func() { l.Close() })()
	fmt.Printf("ready grpc=%s\n", l.Addr())
	if err := http.Serve(l, h); !errors.Is(err, net.ErrClosed) {
		return err
	}
	return nil
}
