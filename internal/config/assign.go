package config

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"

	"github.com/aether-gateway/gateway/internal/base/input"
	"github.com/aether-gateway/gateway/internal/router/topology"
)

// assign parses raw, which is text from the environment or a flag or a value
// from [valueOf], by the key's type, checks its range and stores it.
func assign(k *Key, field, raw any) error {
	switch to := field.(type) {
	case *[]string:
		items, err := list(raw)
		if err != nil {
			return err
		}
		for i, item := range items {
			items[i], err = parseURL(item, k.Schemes)
			if err != nil {
				return itemError(i, len(items), err)
			}
		}
		*to = items
		return nil
	case *[]KeyFile:
		items, err := list(raw)
		if err != nil {
			return err
		}
		files := make([]KeyFile, 0, len(items))
		for i, item := range items {
			f, err := parseKeyFile(item)
			if err != nil {
				return itemError(i, len(items), err)
			}
			files = append(files, f)
		}
		*to = files
		return nil
	case *AgentPatterns:
		patterns, err := parseAgentPatterns(raw)
		*to = patterns
		return err
	case *Names:
		items, err := list(raw)
		*to = keywords(items)
		return err
	case *[]Provider:
		providers, err := parseProviders(raw)
		*to = providers
		return err
	case *[]Webhook:
		webhooks, err := parseWebhooks(raw)
		*to = webhooks
		return err
	case *[]Hook:
		hooks, err := parseHooks(raw)
		*to = hooks
		return err
	case *[]Origin:
		origins, err := parseOrigins(raw)
		if err != nil {
			return err
		}
		*to = origins
		return nil
	case *[]Placement:
		rules, err := parsePlacement(raw)
		if err != nil {
			return err
		}
		*to = rules
		return nil
	case *[]CertificateEntry:
		entries, err := parseCertificates(raw)
		if err != nil {
			return err
		}
		*to = entries
		return nil
	case *[]topology.Topic:
		topics, err := parseTopics(raw)
		*to = topics // also after an error, so that they can be printed
		return err
	case *[]topology.Trigger:
		triggers, err := parseTriggers(raw)
		*to = triggers
		return err
	case *[]topology.Route:
		routes, err := parseRoutes(raw)
		*to = routes
		return err
	}
	if _, isText := field.(*string); !isText {
		raw = typed(raw)
	}
	text, err := scalar(raw)
	if err != nil {
		return err
	}
	switch to := field.(type) {
	case *string:
		v, err := parseText(k, text)
		if err == nil {
			*to = v
		}
		return err
	case *bool:
		v, err := parseBool(text)
		if err == nil {
			*to = v
		}
		return err
	case *int:
		v := int64(*to)
		err := assign(k, &v, raw)
		*to = int(v)
		return err
	case *int64:
		if k.Auto && Keyword(text) == auto {
			*to = -1
			return nil
		}
		v, err := parseInt(text)
		if err == nil {
			err = inRange(k, v, func(n int64) string { return strconv.FormatInt(n, 10) })
		}
		if err == nil {
			*to = v
		}
		return err
	case *time.Duration:
		v, err := parseKeyDuration(k, text)
		if err == nil {
			*to = v
		}
		return err
	case *Size:
		if k.Auto && Keyword(text) == auto {
			*to = -1
			return nil
		}
		v, err := ParseSize(text)
		if err == nil {
			err = inRange(k, int64(v), func(n int64) string { return Size(n).String() })
		}
		if err == nil {
			*to = v
		}
		return err
	}
	return fmt.Errorf("has a type that cannot be set (%T)", field)
}

// maxPath is the system's limit on the length of a path.
const maxPath = 4096

// auto is the keyword for a value that is derived from other keys.
const auto = "auto"

// forever is the keyword for [Forever].
const forever = "forever"

// Forever is a duration that no data reaches.
const Forever time.Duration = math.MaxInt64

func parseKeyDuration(k *Key, text string) (time.Duration, error) {
	switch {
	case k.Auto && Keyword(text) == auto:
		return -1, nil
	case k.Forever && Keyword(text) == forever:
		return Forever, nil
	}
	v, err := ParseDuration(text)
	if err == nil {
		err = inRange(k, int64(v), func(n int64) string { return FormatDuration(time.Duration(n)) })
	}
	if err != nil && k.Forever {
		return 0, fmt.Errorf("%w, or %s", err, forever)
	}
	return v, err
}

func parseText(k *Key, text string) (string, error) {
	switch {
	case k.Type == TypeListen && k.Name == "ops_addr" && Keyword(text) == Off:
		return Off, nil
	case k.Type == TypeListen:
		return parseListen(text)
	case k.Type == TypeFile, k.Type == TypeDirectory:
		if len(text) > maxPath || strings.ContainsFunc(text, unicode.IsControl) {
			return "", errors.New("is not a file path")
		}
		return text, nil
	case k.Type == TypeURL && text == "":
		return "", nil
	case k.Type == TypeURL:
		return parseURL(text, k.Schemes)
	case slices.Contains(k.Values, Keyword(text)):
		return Keyword(text), nil
	case len(k.Values) > 0:
		return "", fmt.Errorf("%q is not allowed; expected one of %s", text, strings.Join(k.Values, ", "))
	}
	if k.Max > 0 && (int64(len(text)) > k.Max || strings.ContainsFunc(text, unicode.IsControl)) {
		return "", fmt.Errorf("is longer than %d bytes or contains control characters", k.Max)
	}
	if k.Max == 0 && printable(text) != text {
		return "", errors.New("is longer than 80 bytes or contains control characters")
	}
	return text, nil
}

func inRange(k *Key, v int64, show func(int64) string) error {
	if v == 0 && k.ZeroOff || v >= k.Min && v <= k.Max {
		return nil
	}
	none := ""
	if k.ZeroOff {
		none = ", or 0 for no limit"
	}
	return fmt.Errorf("%s is out of range; expected %s to %s%s", show(v), show(k.Min), show(k.Max), none)
}

// scalar returns the text of a single value.
func scalar(raw any) (string, error) {
	switch v := raw.(type) {
	case string:
		return v, nil
	case literal, bool, int, int64, uint64:
		return fmt.Sprint(v), nil
	case float64:
		if v == math.Trunc(v) && math.Abs(v) < 1<<53 {
			return strconv.FormatInt(int64(v), 10), nil
		}
		return strconv.FormatFloat(v, 'g', -1, 64), nil
	case []any:
		return "", errors.New("takes one value, not a list")
	case map[string]any:
		return "", errors.New("takes one value, not a mapping")
	}
	return "", errors.New("takes a scalar value")
}

// list parses a YAML list, or comma-separated text whose items may be quoted.
func list(raw any) ([]string, error) {
	if text, ok := raw.(string); ok && strings.HasPrefix(text, "[") {
		if flow, err := flowValue(text); err == nil {
			raw = flow
		}
	}
	var items []string
	switch v := raw.(type) {
	case []any:
		for i, item := range v {
			text, err := scalar(item)
			if err != nil {
				return nil, itemError(i, len(v), err)
			}
			items = append(items, text)
		}
	default:
		text, err := scalar(raw)
		if err != nil {
			return nil, err
		}
		if text == "" {
			return nil, nil
		}
		if items = strings.Split(text, ","); len(items) > 1 { // [resolve] removes the quotes of a single item
			for i := range items {
				items[i] = input.Unquote(items[i])
			}
		}
	}
	for i := range items {
		items[i] = strings.TrimSpace(items[i])
		if items[i] == "" {
			return nil, itemError(i, len(items), errors.New("is empty"))
		}
	}
	return items, nil
}

// itemError adds the position of item i to its error, unless the list has only one item.
func itemError(i, n int, err error) error {
	if n == 1 {
		return err
	}
	return fmt.Errorf("item %d of %d: %w", i+1, n, err)
}

// keyFileAlgorithms may precede the path of a key file. The content of a file determines any other algorithm.
var keyFileAlgorithms = []string{"HS256", "RS256", "RS384", "RS512", "PS256", "PS384", "PS512"}

func parseKeyFile(s string) (KeyFile, error) {
	written, path, ok := strings.Cut(s, ":")
	// A file whose name begins with "hs256:" stays in use.
	if alg := strings.ToUpper(Keyword(written)); ok && slices.Contains(keyFileAlgorithms, alg) && (alg == written || !input.Exists(s)) {
		if path == "" {
			return KeyFile{}, errors.New(alg + ": names no file")
		}
		return KeyFile{Path: path, Alg: alg}, nil
	}
	return KeyFile{Path: s}, nil
}

// eachMapping calls take for each mapping of a YAML list, or of text in YAML's flow form. It
// returns the errors of all items. For these errors, what names an item, forms lists its valid
// forms, and example is a valid list.
func eachMapping(raw any, what, forms, example string, take func(map[string]any) error) error {
	raw, err := flowValue(raw)
	if raw == nil {
		return err
	}
	items, ok := raw.([]any)
	if !ok {
		return fmt.Errorf("takes a list such as %s", example)
	}
	var errs []error
	for i, item := range items {
		fields, ok := item.(map[string]any)
		if !ok {
			errs = append(errs, itemError(i, len(items), fmt.Errorf("is not a valid %s; expected %s", what, forms)))
			continue
		}
		if err := take(fields); err != nil {
			errs = append(errs, itemError(i, len(items), err))
		}
	}
	return errors.Join(errs...)
}

// parsePlacement reads the rules of streams.placement.
func parsePlacement(raw any) (rules []Placement, err error) {
	const (
		forms   = "{prefix: …}, {prefix: …, workspace: …} or {address: …}"
		example = "[{prefix: metric}, {prefix: ag, workspace: big}]"
	)
	err = eachMapping(raw, "rule", forms, example, func(fields map[string]any) error {
		rule, err := parseRule(fields)
		rules = append(rules, rule)
		return err
	})
	return rules, err
}

// ParseKeyFiles parses a list of key files in the format of jwt.key_file.
func ParseKeyFiles(s string) ([]KeyFile, error) {
	var files []KeyFile
	err := assign(byName["jwt.key_file"], &files, s)
	return files, err
}
