package ops

import (
	"bytes"
	"context"
	"errors"
	"io"
	"log"
	"net"
	"net/http"
	"os"
	"strings"
	"time"
)

// writeTimeout bounds the writing of a response.
const writeTimeout = 30 * time.Second

// Server serves a handler on a listener. Create it with [Serve].
type Server struct {
	http *http.Server
	done chan struct{}
	err  error
}

// Serve starts to serve on the listener, which it then owns.
func Serve(lis net.Listener, h http.Handler) *Server {
	// Unencrypted HTTP/2 lets a gRPC client that has the wrong port read the reason.
	var protocols http.Protocols
	protocols.SetHTTP1(true)
	protocols.SetHTTP2(true)
	protocols.SetUnencryptedHTTP2(true)
	s := &Server{
		http: &http.Server{
			Handler:           withoutGRPC(h),
			Protocols:         &protocols,
			ReadHeaderTimeout: 5 * time.Second,
			ReadTimeout:       10 * time.Second,
			WriteTimeout:      writeTimeout,
			IdleTimeout:       2 * time.Minute,
			MaxHeaderBytes:    32 << 10,
			// The server detects a silent client within 15 s. A browser's streams beyond the limit wait
			// for another to end.
			HTTP2:    &http.HTTP2Config{SendPingTimeout: 10 * time.Second, PingTimeout: 5 * time.Second, MaxConcurrentStreams: 250},
			ErrorLog: log.New(handshakeFilter{os.Stderr}, "", 0),
		},
		done: make(chan struct{}),
	}
	go func() {
		defer close(s.done)
		if err := s.http.Serve(lis); !errors.Is(err, http.ErrServerClosed) {
			s.err = err
		}
	}()
	return s
}

// NotGRPC is the status message for a gRPC call to an HTTP port.
const NotGRPC = "this is an HTTP port of the gateway, not its gRPC port"

// withoutGRPC rejects gRPC calls. The status is UNAVAILABLE, so that a client
// with several addresses tries the next one.
func withoutGRPC(h http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		media, _, _ := strings.Cut(r.Header.Get("Content-Type"), "+")
		// The browser service belongs on this port, and rejects a wrong content type itself.
		if media != "application/grpc" || !strings.HasPrefix(r.URL.Path, "/aether.") || strings.HasPrefix(r.URL.Path, "/aether.v1.AetherBrowser/") {
			h.ServeHTTP(w, r)
			return
		}
		if r.ProtoMajor == 1 {
			// A proxy has converted the call. Without this header, the server would hold the
			// response back until the request ends, and a session's request does not end.
			w.Header().Set("Connection", "close")
		}
		w.Header().Set("Content-Type", "application/grpc")
		w.Header().Set("Grpc-Status", "14")
		w.Header().Set("Grpc-Message", NotGRPC)
	})
}

// handshakeFilter keeps failed TLS handshakes out of the log, because every port scan causes them.
type handshakeFilter struct{ io.Writer }

func (q handshakeFilter) Write(line []byte) (int, error) {
	if bytes.Contains(line, []byte("TLS handshake error")) {
		return len(line), nil
	}
	return q.Writer.Write(line)
}

// Done is closed when the server has stopped.
func (s *Server) Done() <-chan struct{} { return s.done }

// Err returns why the server stopped, or nil if it was closed. It is valid after Done.
func (s *Server) Err() error { return s.err }

// Close lets open requests finish until ctx ends, and then aborts them. It returns when the server
// has stopped.
func (s *Server) Close(ctx context.Context) {
	if s.http.Shutdown(ctx) != nil {
		_ = s.http.Close()
	}
	<-s.done
}
