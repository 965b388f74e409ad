package a2a

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/a2aproject/a2a-go/v2/a2a"
	"github.com/a2aproject/a2a-go/v2/a2acompat/a2av0"
	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/api/httpapi"
	"github.com/aether-gateway/gateway/internal/task/card"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/budget"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// schemaExtension carries the JSON Schema of an agent's input in its card.
const schemaExtension = "urn:aether:input-schema"

// bearer names the only security scheme.
const bearer = "bearer"

const (
	// cardCopies is the memory of a response with a card, as a multiple of the card's size.
	cardCopies = 16
	// maxIndent is the depth up to which a card is indented.
	maxIndent = 12
)

// cardReader reads the card of an address, if the caller has the permission.
type cardReader func(context.Context, address.Address) (card.Entry, error)

// agentOf returns the card of an address that the caller may call by A2A.
func agentOf(ctx context.Context, read cardReader, target address.Address) (card.Entry, error) {
	e, err := read(ctx, target)
	if err == nil && isMCP(&e) {
		err = wireerr.New(wireerr.NotFound, "%s is an MCP server; its URL begins with /mcp/", target)
	}
	return e, err
}

func isMCP(e *card.Entry) bool { return e.Card.GetProtocol() == aetherv1.AgentCard_PROTOCOL_MCP }

func (s *Server) serveCard(w http.ResponseWriter, r *http.Request, route httpapi.Route, target address.Address) {
	e, public := s.frontend.PublicCard(r.Context(), target)
	route.Public = public && !isMCP(&e)
	s.frontend.Serve(w, r, route, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		var body []byte
		var err error
		scope := "public"
		if !route.Public {
			scope = "private"
			e, err = agentOf(r.Context(), httpapi.CallerOf(r.Context()).Card, target)
		}
		if err == nil {
			err = httpapi.Hold(r.Context(), cardCopies*int64(proto.Size(e.Card))+budget.JSON(e.Card.GetDocument(), budget.AllLevels).Overhead)
		}
		if err == nil {
			body, err = encodeCard(r, cardOf(&e, card.URL(s.frontend.BaseURL(r), "a2a", target)))
		}
		if err != nil {
			s.frontend.Reject(w, r, route, err)
			return
		}
		h := w.Header()
		h.Set("Content-Type", "application/json")
		h.Set("Cache-Control", scope+", max-age=60")
		h.Set("ETag", fmt.Sprintf(`"%.12x"`, sha256.Sum256(body)))
		h.Add("Vary", "Authorization, "+a2a.SvcParamVersion)
		http.ServeContent(w, r, "", time.Time{}, bytes.NewReader(body))
	}))
}

// dualCard is a card with the fields that version 0.3 needs. The library's own such card cannot be
// read by its 1.0 client.
type dualCard struct {
	*a2a.AgentCard
	URL                string                `json:"url"`
	PreferredTransport a2a.TransportProtocol `json:"preferredTransport"`
	ProtocolVersion    string                `json:"protocolVersion"`
	Security           []map[string][]string `json:"security"`
	SecuritySchemes    map[string]any        `json:"securitySchemes"`
}

// encodeCard returns a card that clients of both versions can read, unless the request asks for 1.0.
func encodeCard(r *http.Request, c *a2a.AgentCard) ([]byte, error) {
	if versionOf(r) == a2a.Version {
		return readable(c)
	}
	return readable(dualCard{
		AgentCard: c, URL: c.SupportedInterfaces[0].URL, PreferredTransport: a2a.TransportProtocolJSONRPC, ProtocolVersion: "0.3.0",
		Security:        []map[string][]string{{bearer: {}}},
		SecuritySchemes: map[string]any{bearer: map[string]any{"type": "http", "scheme": bearer, "httpAuthSecurityScheme": c.SecuritySchemes[bearer]}},
	})
}

// readable returns indented JSON, unless the indentation would multiply its size.
func readable(v any) ([]byte, error) {
	compact, err := json.Marshal(v)
	if err != nil || budget.JSON(compact, 0).Depth > maxIndent {
		return compact, err
	}
	var indented bytes.Buffer
	err = json.Indent(&indented, compact, "", "  ")
	return indented.Bytes(), err
}

// cardOf returns the A2A card of an agent at a URL.
func cardOf(e *card.Entry, url string) *a2a.AgentCard {
	c := &a2a.AgentCard{}
	if json.Unmarshal(e.Card.GetDocument(), c) != nil || e.Operator {
		c = describe(e.Card)
	}
	c.Name, c.Version = cmp.Or(c.Name, e.Card.GetName()), cmp.Or(c.Version, "0")
	c.Description = cmp.Or(c.Description, c.Name)
	for _, modes := range []*[]string{&c.DefaultInputModes, &c.DefaultOutputModes} {
		if len(*modes) == 0 {
			*modes = []string{"text/plain"}
		}
	}
	c.Skills = append([]a2a.AgentSkill{}, c.Skills...) // never null
	for i := range c.Skills {
		skill := &c.Skills[i]
		skill.Name = cmp.Or(skill.Name, skill.ID)
		skill.Description, skill.SecurityRequirements = cmp.Or(skill.Description, skill.Name), nil
		if len(skill.Tags) == 0 {
			skill.Tags = []string{skill.ID} // A2A requires one
		}
	}
	c.SupportedInterfaces = []*a2a.AgentInterface{
		a2a.NewAgentInterface(url, a2a.TransportProtocolJSONRPC),
		a2a.NewAgentInterface(strings.TrimSuffix(url, "/"), a2a.TransportProtocolHTTPJSON), // clients append "/message:send"
		{URL: url, ProtocolBinding: a2a.TransportProtocolJSONRPC, ProtocolVersion: a2av0.Version},
	}
	c.Capabilities, c.Signatures = a2a.AgentCapabilities{Streaming: true, Extensions: c.Capabilities.Extensions}, nil
	c.SecuritySchemes = a2a.NamedSecuritySchemes{bearer: a2a.HTTPAuthSecurityScheme{Scheme: "Bearer", Description: "A token or an API key of the gateway."}}
	c.SecurityRequirements = a2a.SecurityRequirementsOptions{{bearer: a2a.SecuritySchemeScopes{}}}
	return c
}

// describe returns the part of an A2A card that the agent or an operator has set.
func describe(stored *aetherv1.AgentCard) *a2a.AgentCard {
	c := &a2a.AgentCard{
		Name: stored.GetName(), Description: stored.GetDescription(), Version: stored.GetVersion(),
		DefaultInputModes: stored.GetInputModes(), DefaultOutputModes: stored.GetOutputModes(),
	}
	for _, s := range stored.GetSkills() {
		c.Skills = append(c.Skills, a2a.AgentSkill{ID: s.GetId(), Name: s.GetName(), Description: s.GetDescription(), Tags: s.GetTags(), Examples: s.GetExamples()})
	}
	if schema := stored.GetInputSchema(); schema != "" {
		c.Capabilities.Extensions = []a2a.AgentExtension{{
			URI: schemaExtension, Description: "The JSON Schema of the agent's input.", Params: map[string]any{"schema": json.RawMessage(schema)},
		}}
	}
	return c
}

// ParseCard returns what an operator can set from an A2A card of either version, such as one that the
// gateway has served. The gateway has its own URLs, capabilities and security.
func ParseCard(document []byte) (*aetherv1.AgentCard, error) {
	var c struct {
		Name, Description, Version            string
		DefaultInputModes, DefaultOutputModes []string
		Skills                                []*aetherv1.AgentSkill
		Capabilities                          struct {
			Extensions []struct {
				URI    string
				Params struct{ Schema json.RawMessage }
			}
		}
	}
	if err := json.Unmarshal(document, &c); err != nil {
		return nil, err
	}
	parsed := &aetherv1.AgentCard{Name: c.Name, Description: c.Description, Version: c.Version, Skills: c.Skills, OutputModes: c.DefaultOutputModes}
	// The gateway serves this default for an agent that accepts every type.
	if !slices.Equal(c.DefaultInputModes, []string{"text/plain"}) {
		parsed.InputModes = c.DefaultInputModes
	}
	for _, extension := range c.Capabilities.Extensions {
		if extension.URI == schemaExtension {
			parsed.InputSchema = string(extension.Params.Schema)
		}
	}
	return parsed, nil
}
