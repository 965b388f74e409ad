package cli

import (
	"encoding/json"
	"fmt"
	"strings"

	"google.golang.org/protobuf/encoding/protojson"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/api/a2a"
	"github.com/aether-gateway/gateway/internal/base/input"
)

// readCard reads an operator's card from a JSON file: an A2A card, or an aether.v1.AgentCard whose input
// schema may be an object.
func readCard(path string) (*aetherv1.AgentCard, error) {
	text, err := input.ReadText(path, 1<<20)
	if err != nil {
		return nil, fmt.Errorf("--card: %w", err)
	}
	var fields map[string]json.RawMessage
	if err := json.Unmarshal(text, &fields); err != nil {
		return nil, fmt.Errorf("--card: %s is not a JSON object: %w", path, err)
	}
	if fields["capabilities"] != nil || fields["defaultInputModes"] != nil {
		read, err := a2a.ParseCard(text)
		if err != nil {
			return nil, fmt.Errorf("--card: %s is not a valid A2A card: %w", path, err)
		}
		return read, nil
	}
	for _, name := range []string{"input_schema", "inputSchema"} {
		if schema := string(fields[name]); strings.HasPrefix(schema, "{") {
			fields[name], _ = json.Marshal(schema) // a string always encodes
		}
	}
	read := &aetherv1.AgentCard{}
	if text, err = json.Marshal(fields); err == nil {
		err = protojson.Unmarshal(text, read)
	}
	if err != nil {
		return nil, fmt.Errorf("--card: %s: %w", path, err)
	}
	return read, nil
}
