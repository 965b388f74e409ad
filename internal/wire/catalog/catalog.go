// Package catalog stores what an MCP server says of itself, and answers from it while the server is
// not running: the handshake and the lists of tools, prompts and resources.
//
// The connector reads a catalog when it joins, and announces it in its card. The connector answers
// from it while its command is stopped, and the gateway while the connector is offline.
package catalog

import (
	"encoding/json"
	"errors"
	"fmt"
)

// The revisions of MCP that a catalog is read in.
const (
	// legacy is the last revision that begins with initialize.
	legacy = "2025-11-25"
	// modern is the first revision without a handshake or sessions.
	modern = "2026-07-28"
)

// The headers of MCP's HTTP transport.
const (
	SessionHeader = "Mcp-Session-Id"
	versionHeader = "Mcp-Protocol-Version"
	methodHeader  = "Mcp-Method"
)

// maxBytes is the size limit of a card's document.
const maxBytes = 256 << 10

// list describes a method that lists something.
type list struct {
	method, capability, field string
}

// lists are in the order of their importance.
var lists = []list{
	{"tools/list", "tools", "tools"},
	{"prompts/list", "prompts", "prompts"},
	{"resources/templates/list", "resources", "resourceTemplates"},
	{"resources/list", "resources", "resources"},
}

// Catalog is a server's description. Its JSON form is stored in cards. It is not changed after it is
// read, and is then safe for concurrent use.
type Catalog struct {
	// Initialize is the result of initialize, and Discover that of server/discover. Each is nil if
	// the server does not have the method.
	Initialize object `json:"initialize,omitempty"`
	Discover   object `json:"discover,omitempty"`
	// Sessions reports that initialize begins a session.
	Sessions bool `json:"sessions,omitempty"`
	// Lists holds the items of all pages, by method. A list that was not read whole is absent.
	Lists map[string][]json.RawMessage `json:"lists,omitempty"`
}

// object is a JSON object whose members stay as they were written.
type object map[string]json.RawMessage

// member decodes one member. It returns the zero value if the member is absent or has another type.
func member[T any](o object, name string) T {
	var value, zero T
	if json.Unmarshal(o[name], &value) != nil {
		return zero
	}
	return value
}

// encode returns the JSON form of a value that consists of strings, numbers and decoded JSON.
func encode(v any) json.RawMessage {
	b, err := json.Marshal(v)
	if err != nil {
		panic("catalog: " + err.Error())
	}
	return b
}

// Encode returns the document for a card.
func (c *Catalog) Encode() []byte { return encode(c) }

// Decode reads the document of a card.
func Decode(document []byte) (*Catalog, error) {
	c := &Catalog{}
	if err := json.Unmarshal(document, c); err != nil {
		return nil, fmt.Errorf("the card has no MCP catalog: %w", err)
	}
	if len(c.Initialize) == 0 && len(c.Discover) == 0 {
		return nil, errors.New("the card's MCP catalog has no handshake")
	}
	return c, nil
}

// Item is a server, a tool or a prompt.
type Item struct {
	Name        string `json:"name"`
	Description string `json:"description"`
	Version     string `json:"version"`
}

// Server returns the server's name, version and description; its instructions stand in for a description.
func (c *Catalog) Server() Item {
	handshake, server := c.Initialize, member[Item](c.Initialize, "serverInfo")
	if len(handshake) == 0 {
		handshake, server = c.Discover, member[Item](member[object](c.Discover, "_meta"), metaPrefix+"serverInfo")
	}
	if server.Description == "" {
		server.Description = member[string](handshake, "instructions")
	}
	return server
}

// Tools returns the stored tools.
func (c *Catalog) Tools() []Item {
	var tools []Item
	for _, raw := range c.Lists["tools/list"] {
		var tool Item
		if json.Unmarshal(raw, &tool) == nil && tool.Name != "" {
			tools = append(tools, tool)
		}
	}
	return tools
}
