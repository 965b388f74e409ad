package launcher

import (
	"bytes"
	"io"
	"os"
	"slices"
	"strings"
	"sync"
	"time"
	"unicode/utf8"
)

const (
	// An exit has at most the last tailLines lines and tailBytes bytes of standard error.
	tailLines, tailBytes = 20, 2 << 10
	// outputWait bounds the wait for the end of the output, which a child of the command can keep open.
	outputWait = 200 * time.Millisecond
	// maxPipe is the most that a pipe holds, even if the command has enlarged it.
	maxPipe = 1 << 20
	// maxLine bounds the text after a prefix, in bytes. A longer line continues after a new prefix.
	maxLine = 64 << 10
)

// pipe copies the output of a replica to a writer. A pipe of package exec would close when a wrapper exits,
// while its child still drains.
type pipe struct {
	input, output *os.File
	next          io.Writer
	copied        chan struct{} // closed at the end of the output
}

func newPipe(next io.Writer) (*pipe, error) {
	output, input, err := os.Pipe()
	if err != nil {
		return nil, err
	}
	p := &pipe{input: input, output: output, next: next, copied: make(chan struct{})}
	go func() {
		defer close(p.copied)
		_, _ = io.Copy(next, output) // it fails only when finish interrupts it
	}()
	return p, nil
}

// finish passes on what the replica has left in the pipe, however slow the writer is, and closes the pipe. It
// does not wait for a process that has left the replica's group.
func (p *pipe) finish() {
	p.input.Close()
	defer p.output.Close()
	if p.output.SetReadDeadline(time.Now()) != nil {
		p.output.Close() // the pipes of this system have no deadlines
	}
	<-p.copied
	_ = p.output.SetReadDeadline(time.Now().Add(outputWait)) // if this fails, so does the read
	rest, _ := io.ReadAll(io.LimitReader(p.output, maxPipe))
	_, _ = p.next.Write(rest)
}

// prefixer begins each line with an identity. It passes on a line in one write, so that the lines of several
// replicas do not mix. It is not safe for concurrent use.
type prefixer struct {
	next   io.Writer
	line   []byte // the prefix, and the text that has no line break yet
	prefix int    // its length
}

func newPrefixer(next io.Writer, identity string) *prefixer {
	line := []byte(identity + " | ")
	return &prefixer{next: next, line: line, prefix: len(line)}
}

func (p *prefixer) Write(output []byte) (int, error) {
	for part := range bytes.Lines(output) {
		text, complete := bytes.CutSuffix(part, []byte("\n"))
		p.line = append(p.line, text...)
		for len(p.line) > p.prefix+maxLine {
			end := p.prefix + maxLine
			for back := 1; back < utf8.UTFMax && !utf8.RuneStart(p.line[end]); back++ {
				end--
			}
			p.emit(end)
		}
		if complete {
			p.emit(len(p.line))
		}
	}
	return len(output), nil
}

// emit passes on the line up to an offset, and keeps the rest.
func (p *prefixer) emit(end int) {
	p.line = slices.Insert(p.line, end, '\n')
	_, _ = p.next.Write(p.line[:end+1]) // a closed log must not block the replica
	p.line = slices.Delete(p.line, p.prefix, end+1)
}

// flush passes on a last line that has no line break.
func (p *prefixer) flush() {
	if len(p.line) > p.prefix {
		p.emit(len(p.line))
	}
}

// tail passes output on, and keeps its end.
type tail struct {
	next io.Writer
	mu   sync.Mutex
	kept []byte
}

func (t *tail) Write(p []byte) (int, error) {
	t.mu.Lock()
	t.kept = append(t.kept, p...)
	t.kept = slices.Delete(t.kept, 0, max(len(t.kept)-tailBytes, 0))
	t.mu.Unlock()
	_, _ = t.next.Write(p) // a closed log must not block the replica
	return len(p), nil
}

// lines returns the last lines as valid text, without a secret.
func (t *tail) lines(secret string) string {
	t.mu.Lock()
	defer t.mu.Unlock()
	text := strings.ToValidUTF8(strings.ReplaceAll(string(t.kept), secret, "(hidden)"), "?")
	lines := strings.Split(strings.TrimSpace(text), "\n")
	return strings.Join(lines[max(len(lines)-tailLines, 0):], "\n")
}
