package main

import (
	"cmp"
	"context"
	"embed"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"net"
	"net/http"
	"os"
	"os/signal"
	"strings"
	"syscall"
	"time"

	"github.com/aether-gateway/gateway/client/access"
)

//go:embed web
var files embed.FS

// customerOf returns the user who has made a request, or "" if she is not signed in.
// This demo believes the URL. REPLACE IT with your own sign-in before others can reach the backend.
func customerOf(r *http.Request) string {
	return r.URL.Query().Get("customer")
}

type backend struct {
	issuer     *access.Issuer
	gatewayURL string
	workspaces []string
	tokenTTL   time.Duration
}

func runBackend(ctx context.Context) (err error) {
	b := backend{gatewayURL: os.Getenv("AETHER_URL"), workspaces: strings.Fields(os.Getenv("WORKSPACES"))}
	if b.gatewayURL == "" || len(b.workspaces) == 0 {
		return errors.New("set AETHER_URL and WORKSPACES, as `make backend` does")
	}
	if b.issuer, err = access.FromEnvironment(); err != nil {
		return err
	}
	if b.tokenTTL, err = time.ParseDuration(cmp.Or(os.Getenv("TOKEN_TTL"), "15m")); err != nil || b.tokenTTL < time.Second {
		return fmt.Errorf("TOKEN_TTL is %q; write a duration in seconds, minutes or hours, such as 15m or 24h", os.Getenv("TOKEN_TTL"))
	}
	page, _ := fs.Sub(files, "web") // the name is valid
	routes := http.NewServeMux()
	routes.Handle("GET /", http.FileServerFS(page))
	routes.HandleFunc("POST /session", b.session)
	listener, err := net.Listen("tcp", cmp.Or(os.Getenv("LISTEN"), "127.0.0.1:8000"))
	if err != nil {
		return err
	}
	fmt.Printf("The app is at http://%s\n", listener.Addr())
	server := http.Server{Handler: routes, ReadHeaderTimeout: 10 * time.Second}
	ctx, stop := signal.NotifyContext(ctx, os.Interrupt, syscall.SIGTERM)
	defer stop()
	failed := make(chan error, 1)
	go func() { failed <- server.Serve(listener) }()
	select {
	case err := <-failed:
		return err
	case <-ctx.Done():
	}
	// A deploy lets the running requests finish.
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), 20*time.Second)
	defer cancel()
	return server.Shutdown(ctx)
}

// session gives the customer's page a token.
func (b backend) session(w http.ResponseWriter, r *http.Request) {
	customer := customerOf(r)
	token, err := b.issuer.Sign(access.Claims{Kind: "user", User: customer, Workspaces: b.workspaces}, b.tokenTTL)
	if err != nil {
		http.Error(w, err.Error(), http.StatusUnauthorized)
		return
	}
	w.Header().Set("Content-Type", "application/json")
	_ = json.NewEncoder(w).Encode(map[string]any{"url": b.gatewayURL, "user": customer, "workspaces": b.workspaces, "token": token})
}
