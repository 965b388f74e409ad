package card

import (
	"net/url"
	"strings"

	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// URL returns the URL of an address for the protocol "a2a" or "mcp". base has no final slash. An
// A2A URL has one, because clients resolve the path of the card against it.
func URL(base, protocol string, a address.Address) string {
	prefix, _, _ := strings.Cut(a.String(), "::")
	parts := []string{base, protocol, prefix}
	for _, segment := range []string{a.Workspace(), a.Implementation(), a.Specifier()} {
		switch segment {
		case "":
		case ".", "..":
			parts = append(parts, strings.Repeat("%2E", len(segment)))
		default:
			parts = append(parts, url.PathEscape(segment))
		}
	}
	if protocol == "a2a" {
		parts = append(parts, "")
	}
	return strings.Join(parts, "/")
}

// ParsePath reads an address from the start of an escaped path, such as "ag/W/I/S/rest" or
// "tb/W/I". It returns the rest, still escaped and without its first slash.
func ParsePath(escaped string) (a address.Address, rest string, err error) {
	prefix, rest, _ := strings.Cut(escaped, "/")
	segments := make([]string, map[string]int{"ag": 3, "tu": 3, "tb": 2}[prefix])
	for i := range segments {
		segments[i], rest, _ = strings.Cut(rest, "/")
		if segments[i], err = url.PathUnescape(segments[i]); err != nil {
			return a, "", wireerr.New(wireerr.NotFound, "the path has an invalid escape")
		}
	}
	switch prefix {
	case "ag":
		a, err = address.Agent(segments[0], segments[1], segments[2])
	case "tu":
		a, err = address.UniqueTask(segments[0], segments[1], segments[2])
	case "tb":
		a, err = address.TaskBroadcast(segments[0], segments[1])
	default:
		return a, "", wireerr.New(wireerr.NotFound, "the path must continue with ag/WORKSPACE/IMPLEMENTATION/SPECIFIER/ or tb/WORKSPACE/IMPLEMENTATION/")
	}
	if err != nil {
		return a, "", wireerr.New(wireerr.NotFound, "the path is not an address: %v", err)
	}
	return a, rest, nil
}
