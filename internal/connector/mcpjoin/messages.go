package mcpjoin

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"

	"github.com/modelcontextprotocol/go-sdk/jsonrpc"

	"github.com/aether-gateway/gateway/internal/wire/httpcall"
)

const (
	// maxMessage bounds a line of a server's standard output, without its spooled strings.
	maxMessage = 16 << 20
	// maxOutline bounds the top level of a line, which holds its id.
	maxOutline = 4 << 10
)

// messageReader passes on only the valid messages of a server, because any other line would end the
// session that all callers share. It replaces an invalid or oversized response by an error for its
// call, and skips other lines, such as a greeting.
type messageReader struct {
	lines *bufio.Reader
	limit int
	log   *slog.Logger
	// long has the long strings of the last line, if that exceeded the limit.
	long *spool
}

// next reads one line, and returns the message for it, if there is one.
func (m *messageReader) next() (line []byte, err error) {
	var top outline
	size := 0
	m.long = nil
	fail := func(reason *httpcall.Error) []byte {
		m.long.close()
		m.long = nil
		return top.failure(reason)
	}
	for more := true; more; more = errors.Is(err, bufio.ErrBufferFull) {
		var piece []byte
		piece, err = m.lines.ReadSlice('\n')
		top.add(piece)
		switch size += len(piece); {
		case size <= m.limit:
			line = append(line, piece...)
		case m.long == nil:
			m.long = newSpool("")
			line = m.long.shorten(m.long.shorten(nil, line), piece)
		case len(line) <= m.limit:
			line = m.long.shorten(line, piece)
		}
	}
	if m.long != nil && m.long.err != nil {
		m.log.Warn("a large message of the server is lost", "bytes", size, "error", m.long.err)
		return fail(httpcall.Errorf(httpcall.TooLarge, "the server's response has %d bytes: %s", size, m.long.err.Message)), err
	}
	if m.long != nil && (len(line) > m.limit || top.responseID() == nil) {
		m.log.Warn("the server wrote a message above the limit", "bytes", size, "limit", m.limit)
		return fail(httpcall.Errorf(httpcall.TooLarge, "the server's response has %d bytes; the limit is %d, apart from long strings", size, m.limit)), err
	}
	if line = bytes.TrimSpace(line); len(line) == 0 {
		return nil, err
	}
	if _, invalid := jsonrpc.DecodeMessage(line); invalid != nil || !json.Valid(line) {
		m.log.Warn("the server wrote a line that is not MCP to its standard output", "line", fmt.Sprintf("%.200s", line))
		return fail(httpcall.Errorf(httpcall.Reset, "the server's response is not valid JSON-RPC")), err
	}
	return append(line, '\n'), err
}

// outline is a JSON object without the contents of its nested objects and arrays. It is built in
// pieces, because the id may follow a result of any size.
type outline struct {
	text              []byte
	depth             int
	inString, escaped bool
}

func (o *outline) add(piece []byte) {
	for _, c := range piece {
		before := o.depth
		switch {
		case o.escaped:
			o.escaped = false
		case c == '"':
			o.inString = !o.inString
		case o.inString:
			o.escaped = c == '\\'
		case c == '{' || c == '[':
			o.depth++
		case c == '}' || c == ']':
			o.depth--
		}
		if min(before, o.depth) <= 1 && len(o.text) < maxOutline {
			o.text = append(o.text, c)
		}
	}
}

// failure returns an error response in place of the outlined response, or nil for any other line.
func (o *outline) failure(cause *httpcall.Error) []byte {
	id := o.responseID()
	if id == nil {
		return nil
	}
	return message{ID: id, Error: failure(cause)}.line()
}

// responseID returns the id of the outlined response, or nil for any other line.
func (o *outline) responseID() json.RawMessage {
	var m message
	if json.Unmarshal(o.text, &m) != nil || m.Version != "2.0" || m.Method != "" {
		return nil
	}
	return m.ID
}
