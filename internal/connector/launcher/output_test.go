//go:build unix

package launcher

import (
	"fmt"
	"io"
	"log/slog"
	"os"
	"strings"
	"sync"
	"testing"
	"time"
	"unicode/utf8"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

const ann, annPrefix = "ag::w::shop::ann", "ag::w::shop::ann | "

// writes records each write. The first one takes as long as stall.
type writes struct {
	mu    sync.Mutex
	stall time.Duration
	all   []string
}

func (w *writes) Write(p []byte) (int, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	time.Sleep(w.stall)
	w.stall, w.all = 0, append(w.all, string(p))
	return len(p), nil
}

func (w *writes) String() string { return strings.Join(w.all, "") }

func runScript(t *testing.T, c Command, script string) (exit Exit) {
	c.Args, c.Env = []string{"sh", "-c", script}, []string{"PATH=" + os.Getenv("PATH")}
	c.StopTimeout, c.Logger = time.Minute, slog.New(slog.DiscardHandler)
	c.Run(t.Context(), &aetherv1.LauncherStatus_Start{Identity: ann, Token: "secret"}, func(e Exit) { exit = e })
	return exit
}

func TestEachLineOfBothStreamsGetsItsIdentity(t *testing.T) {
	t.Parallel()
	var stdout, stderr writes
	exit := runScript(t, Command{Prefix: true, Stdout: &stdout, Stderr: &stderr}, `printf 'one\n\ntw'; printf 'bad\nworse' >&2; printf 'o\nlast'`)
	if got, want := fmt.Sprintf("%q", stdout.all), fmt.Sprintf("%q", []string{annPrefix + "one\n", annPrefix + "\n", annPrefix + "two\n", annPrefix + "last\n"}); got != want {
		t.Errorf("standard output got the writes %s, want %s", got, want)
	}
	if stderr.String() != annPrefix+"bad\n"+annPrefix+"worse\n" || exit.Output != "bad\nworse" {
		t.Errorf("standard error is %q, and the exit has %q", &stderr, exit.Output)
	}
}

func TestSlowLogLosesNoOutputAtExit(t *testing.T) {
	t.Parallel()
	// The output fits a pipe, so the command exits while the first write stalls.
	const script = `echo first; echo first >&2; sleep 0.1; seq 2000; seq 2000 >&2`
	for _, prefix := range []bool{false, true} {
		stdout, stderr := writes{}, writes{stall: 4 * outputWait}
		if prefix {
			stdout.stall = 8 * outputWait
		}
		runScript(t, Command{Prefix: prefix, Stdout: &stdout, Stderr: &stderr}, script)
		for _, stream := range []*writes{&stdout, &stderr} {
			if got := stream.String(); strings.Count(got, "\n") != 2001 || strings.Contains(got, annPrefix) != prefix {
				t.Errorf("prefix: %t; got %d lines, beginning with %.30q", prefix, strings.Count(got, "\n"), got)
			}
		}
	}
}

// A process that has left the replica's group can keep the pipe open.
func TestPipeFinishesAlthoughAWriterRemains(t *testing.T) {
	t.Parallel()
	var got writes
	p, err := newPipe(&got)
	if err != nil {
		t.Fatal(err)
	}
	remaining := p.input
	defer remaining.Close()
	p.input = nil
	fmt.Fprint(remaining, "last words")
	if p.finish(); got.String() != "last words" {
		t.Errorf("got %q", &got)
	}
}

func TestEndlessLineIsSplitBetweenCharacters(t *testing.T) {
	t.Parallel()
	var got writes
	p, text := newPrefixer(&got, ann), strings.Repeat("€", maxLine)
	for from := strings.NewReader(text); from.Len() > 0; {
		io.CopyN(p, from, 1000)
		if len(p.line) > len(annPrefix)+maxLine {
			t.Fatalf("it holds %d bytes", len(p.line))
		}
	}
	p.flush()
	var joined string
	for _, line := range got.all {
		part, prefixed := strings.CutPrefix(line, annPrefix)
		if !prefixed || !utf8.ValidString(part) {
			t.Errorf("got the line %.30q", line)
		}
		joined += strings.TrimSuffix(part, "\n")
	}
	if joined != text {
		t.Errorf("got %d of %d bytes", len(joined), len(text))
	}
}

func TestAFinishedPipeLeavesNoDescriptorOpen(t *testing.T) {
	t.Parallel()
	p, err := newPipe(io.Discard)
	if err != nil {
		t.Fatal(err)
	}
	p.finish()
	for name, end := range map[string]*os.File{"input": p.input, "output": p.output} {
		if end.Close() == nil {
			t.Errorf("the %s was still open", name)
		}
	}
}
