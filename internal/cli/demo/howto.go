package demo

import (
	"fmt"
	"io"
	"strings"
)

// DefaultAddr is the default address of gateway dev.
const DefaultAddr = "127.0.0.1:50051"

// Example is the body of main in examples/echo, which a test compares.
const Example = `	c, err := client.Connect(context.Background(), client.Options{
		Identity: client.Agent("demo", "echo", "1"), Concurrency: 16,
		Handler: func(ctx context.Context, m *client.Message) error {
			_, err := m.Reply(ctx, m.Payload)
			return err
		},
	})
	if err != nil {
		log.Fatal(err)
	}
	log.Printf("connected as %s", c.Address())
	<-c.Done()
	log.Fatal(c.Err())
`

// HowTo prints a Go program that connects to the gateway at addr. create is the command that
// creates its credential, and ask the one that sends it a request.
func HowTo(w io.Writer, addr, create, ask string) error {
	env := ""
	if addr != DefaultAddr {
		env = "AETHER_ADDR=" + addr + " "
	}
	_, err := fmt.Fprintf(w, `  An echo agent in Go (examples/echo/main.go):

%s
  Run it, then send it a message from another terminal
            AETHER_TOKEN=$(%s) \
              %sgo run ./examples/echo
            %s

`, indent(Example), create, env, ask)
	return err
}

// indent indents the example with spaces, because terminals show tabs too wide.
func indent(s string) string {
	return strings.ReplaceAll("  "+strings.ReplaceAll(s, "\n", "\n  "), "\t", "    ")
}
