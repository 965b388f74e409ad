package memory

import (
	"bytes"
	"fmt"
	"strconv"
)

// failure is an error reply. The other values of the Redis protocol are nil, int64, string and []any.
type failure string

// encode appends a value in the Redis protocol, version 2.
func encode(b []byte, value any) []byte {
	switch v := value.(type) {
	case failure:
		return fmt.Appendf(b, "-%s\r\n", v)
	case int64:
		return fmt.Appendf(b, ":%d\r\n", v)
	case string:
		return fmt.Appendf(b, "$%d\r\n%s\r\n", len(v), v)
	case []any:
		b = fmt.Appendf(b, "*%d\r\n", len(v))
		for _, item := range v {
			b = encode(b, item)
		}
		return b
	}
	return append(b, "$-1\r\n"...)
}

// decode cuts an int64, a string or a list of values from b. It returns false if b does not start
// with a complete value.
func decode(b []byte) (value any, rest []byte, ok bool) {
	header, rest, found := bytes.Cut(b, []byte("\r\n"))
	if !found || len(header) == 0 {
		return nil, nil, false
	}
	n, err := strconv.ParseInt(string(header[1:]), 10, 64)
	switch {
	case err != nil:
	case header[0] == ':':
		return n, rest, true
	case header[0] == '$' && n >= 0 && n <= int64(len(rest))-2:
		return string(rest[:n]), rest[n+2:], true
	case header[0] == '*' && n >= 0 && n <= int64(len(rest)):
		list := make([]any, n)
		for i := range list {
			list[i], rest, ok = decode(rest)
			if !ok {
				return nil, nil, false
			}
		}
		return list, rest, true
	}
	return nil, nil, false
}

// words returns the name and the arguments of a decoded command. The name may be empty.
func words(command any) []string {
	list, _ := command.([]any)
	args := make([]string, max(len(list), 1))
	for i, item := range list {
		args[i], _ = item.(string)
	}
	return args
}
