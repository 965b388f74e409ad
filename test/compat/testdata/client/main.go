// Client is a program that the tests copy into the newest release's source tree, and build there.
//
//	client exercise ADDR KEYFILE       use each part of the SDK and check the results
//	client populate ADDR KEYFILE       write the state that the fixtures hold
//	client pool ADDR KEYFILE IMPL      leave jobs pending in the pool tb::acme::IMPL
//
// populate and pool print one line of JSON and then keep their sessions open
// until they are killed.
package main

import (
	"bytes"
	"context"
	"encoding/json"
	"log"
	"os"
	"reflect"
	"strings"
	"time"

	"github.com/golang-jwt/jwt/v5"
	"github.com/google/uuid"

	"github.com/aether-gateway/gateway/client"
)

const workspace = "acme"

var (
	ctx    context.Context
	addr   string
	secret []byte
)

func main() {
	log.SetFlags(0)
	if len(os.Args) < 4 {
		log.Fatal("usage: client exercise|populate|pool ADDR KEYFILE [IMPL]")
	}
	var cancel context.CancelFunc
	ctx, cancel = context.WithTimeout(context.Background(), 3*time.Minute)
	defer cancel()
	addr = os.Args[2]
	secret = bytes.TrimSuffix(must(os.ReadFile(os.Args[3])), []byte("\n"))
	switch os.Args[1] {
	case "exercise":
		exercise()
	case "populate":
		hold(populate())
	case "pool":
		hold(leaveJobs(os.Args[4]))
	default:
		log.Fatalf("unknown command %q", os.Args[1])
	}
}

func hold(report any) {
	check(json.NewEncoder(os.Stdout).Encode(report))
	<-ctx.Done()
}

// peer is a client that records its notices.
type peer struct {
	*client.Client
	notices chan client.Notice
}

func connect(o client.Options, claims jwt.MapClaims) *peer {
	p := &peer{notices: make(chan client.Notice, 1024)}
	now := time.Now()
	claims["sub"], claims["jti"], claims["iss"], claims["aud"] = "client", uuid.NewString(), "aether", "aether"
	claims["iat"], claims["exp"] = now.Unix(), now.Add(24*time.Hour).Unix()
	o.Token = must(jwt.NewWithClaims(jwt.SigningMethodHS256, claims).SignedString(secret))
	o.Addr = addr
	o.OnNotice = func(n client.Notice) { p.notices <- n }
	p.Client = must(client.Connect(ctx, o))
	return p
}

func agent(impl string, o client.Options) *peer {
	o.Identity = client.Agent(workspace, impl, "1")
	return connect(o, jwt.MapClaims{"kind": "agent", "workspaces": []string{workspace}, "impl": impl, "spec": "*"})
}

func worker(impl string, o client.Options) *peer {
	o.Identity = client.Task(workspace, impl)
	return connect(o, jwt.MapClaims{"kind": "task", "workspaces": []string{workspace}, "impl": impl})
}

func user(name string) *peer {
	o := client.Options{Identity: client.User(name, "main"), Workspace: workspace}
	return connect(o, jwt.MapClaims{"kind": "user", "user": name, "workspaces": []string{workspace}})
}

func agentAddress(impl string) string {
	return strings.Join([]string{"ag", workspace, impl, "1"}, "::")
}
func poolAddress(impl string) string { return strings.Join([]string{"tb", workspace, impl}, "::") }

func (p *peer) send(to string, payloads ...string) {
	for _, payload := range payloads {
		equal("outcome of the send", must(p.Send(ctx, to, []byte(payload))).Outcome, client.OutcomeStored)
	}
}

// expect receives the next message, which must have this payload.
func (p *peer) expect(payload string) *client.Message {
	m := must(p.Receive(ctx))
	equal("payload", string(m.Payload), payload)
	return m
}

// await returns the next notice of type N.
func await[N client.Notice](p *peer) N {
	for {
		select {
		case n := <-p.notices:
			if n, ok := n.(N); ok {
				return n
			}
		case <-ctx.Done():
			log.Panicf("%s got no %T", p.Address(), *new(N))
		}
	}
}

// The helpers below panic, so that the stack trace names the failed step.

func check(err error) {
	if err != nil {
		log.Panic(err)
	}
}

func must[T any](v T, err error) T {
	check(err)
	return v
}

func equal[T any](what string, got, want T) {
	if !reflect.DeepEqual(got, want) {
		log.Panicf("%s: got %v, want %v", what, got, want)
	}
}
