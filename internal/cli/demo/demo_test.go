package demo

import (
	"os"
	"strings"
	"testing"
)

// The printed example is the program that the build compiles.
func TestExampleIsTheProgram(t *testing.T) {
	t.Parallel()
	program, err := os.ReadFile("../../../examples/echo/main.go")
	if err != nil {
		t.Fatal(err)
	}
	if !strings.Contains(string(program), "func main() {\n"+Example+"}\n") {
		t.Error("examples/echo/main.go and demo.Example differ")
	}
	page, err := os.ReadFile("../../../docs/build/sdk-go.md")
	if err != nil {
		t.Fatal(err)
	}
	if outdented := strings.ReplaceAll("\n"+Example, "\n\t", "\n"); !strings.Contains(string(page), "```go"+outdented+"```") {
		t.Error("docs/build/sdk-go.md and demo.Example differ")
	}
	var b strings.Builder
	if err := HowTo(&b, "127.0.0.1:4000", "make token", "ask it"); err != nil {
		t.Fatal(err)
	}
	if !strings.Contains(b.String(), "AETHER_ADDR=127.0.0.1:4000 go run ./examples/echo") {
		t.Errorf("the address is not the gateway's:\n%s", b.String())
	}
}

// A payload is untrusted text, and must not control the terminal.
func TestLinesAreClean(t *testing.T) {
	t.Parallel()
	for _, k := range []Kind{Scene, Connected, Left, Stored, Received, Waited, Refused, Launched, Progress, Called, Read, Asked, Replied, Good, Bad, "other"} {
		e := Event{Kind: k, Who: "a\x1b[2J", From: "b\a", To: "c\r", Text: "d\x1b]0;x\a\u202e", Took: "1 ms", Position: 3, RedeliveryFlag: true}
		line := strings.TrimPrefix(e.Line(), "\n")
		if strings.ContainsAny(line, "\x1b\a\r\n\u202e") {
			t.Errorf("%s: %q", k, line)
		}
	}
}
