package main

import (
	"context"
	"errors"
	"fmt"
	"net"
	ossignal "os/signal"
	"path/filepath"
	"syscall"
	"time"

	"google.golang.org/grpc"

	"github.com/aether-gateway/gateway/internal/auth"
)

// roleRelay is the role of a child process that runs the relay.
const roleRelay = "relay"

// takeRole is a child's main: it serves until SIGTERM.
func takeRole(role string) error {
	if role == roleCrowd {
		return runCrowd()
	}
	serve := map[string]func(context.Context, net.Listener) error{
		roleRelay: serveRelay, roleOrigin: serveOrigin, roleProxy: serveProxy, roleLimit: serveLimit, roleTools: serveTools,
	}[role]
	if serve == nil {
		return fmt.Errorf("there is no role %q", role)
	}
	ctx, cancel := ossignal.NotifyContext(context.Background(), syscall.SIGTERM)
	defer cancel()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return err
	}
	return serve(ctx, l)
}

func serveRelay(ctx context.Context, l net.Listener) error { return serveGRPC(ctx, l, newRelay()) }

func serveGRPC(ctx context.Context, l net.Listener, s *grpc.Server) error {
	stopped := context.AfterFunc(ctx, s.Stop)
	defer stopped()
	fmt.Printf("ready grpc=%s\n", l.Addr())
	if err := s.Serve(l); !errors.Is(err, grpc.ErrServerStopped) {
		return err
	}
	return nil
}

// tokenLife is longer than any run.
const tokenLife = 24 * time.Hour

// mint returns a token for the clients, and the file of the key that signs it.
func mint(dir string) (token, keyFile string, err error) {
	keyFile = filepath.Join(dir, "bench.hs256")
	if err := auth.CreateKeyFile(keyFile); err != nil {
		return "", "", err
	}
	keys, err := auth.LoadKeyFiles(keyFile)
	if err != nil {
		return "", "", err
	}
	token, err = auth.Mint(keys.First(), auth.Claims{
		Kind: auth.KindAgent, Workspaces: []string{workspace}, Impl: implementation, Spec: "*", ExpiresAt: time.Now().Add(tokenLife),
	})
	return token, keyFile, err
}
