package config

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"regexp"
	"sort"
	"strconv"
	"strings"

	yamlv3 "go.yaml.in/yaml/v3"
)

const (
	// maxDepth bounds the nesting of YAML.
	maxDepth = 64
	// maxNodes bounds the values of a document after its aliases are expanded.
	maxNodes = 1 << 20
)

var (
	errTooDeep  = fmt.Errorf("is nested more than %d levels deep, which is the limit", maxDepth)
	errTooMany  = fmt.Errorf("has more than %d values after its aliases are expanded", maxNodes)
	leadingZero = regexp.MustCompile(`^[+-]?0[0-9_]+$`)
	// bracedWord matches a reference to a variable, or a placeholder of auth.user_agents.
	bracedWord      = regexp.MustCompile(`\$\{\w+(:-[^}\n]*)?\}|::\{\w+\}`)
	errorLine       = regexp.MustCompile(`^yaml: line (\d+):`)
	commentedFilter = regexp.MustCompile(`\bfilter: +#[.*]\S`)
)

// lostInComment is the value of a filter such as #.paid, which YAML reads as a comment.
type lostInComment struct{}

const quoteFilter = "begins with #, which starts a comment in YAML; put it in quotes, and write * for a first segment, as in '*.paid'"

// literal is an unquoted scalar that YAML reads as a number, a boolean or a
// date. The key's type decides which of the two counts.
type literal struct {
	text  string // as written
	value any    // as YAML reads it
}

func (l literal) String() string { return l.text }

// typed returns the value for a key that takes a number or a boolean. A leading
// zero does not mean octal, as in the environment.
func (l literal) typed() any {
	if leadingZero.MatchString(l.text) {
		if n, err := strconv.ParseInt(strings.ReplaceAll(l.text, "_", ""), 10, 64); err == nil {
			return n
		}
	}
	return l.value
}

// typed returns v, or the typed value of a literal.
func typed(v any) any {
	if l, ok := v.(literal); ok {
		return l.typed()
	}
	return v
}

// parseYAML returns the only document of a UTF-8 text, or nil if it is empty.
// It rejects a document that [valueOf] could not convert.
func parseYAML(text []byte) (*yamlv3.Node, error) {
	var check checker
	decoder := yamlv3.NewDecoder(bytes.NewReader(text))
	var top *yamlv3.Node
	for {
		var doc yamlv3.Node
		switch err := decoder.Decode(&doc); {
		case errors.Is(err, io.EOF):
			return top, check.document(top)
		case err != nil:
			return nil, syntaxError(err, string(text))
		case len(doc.Content) == 0 || isNull(doc.Content[0]):
		case top != nil:
			return nil, errors.New("contains more than one YAML document (`---`); only one is allowed")
		default:
			top = doc.Content[0]
		}
	}
}

// flowValue returns raw, or its value if it is YAML text, as a variable holds a list.
func flowValue(raw any) (any, error) {
	text, ok := raw.(string)
	if !ok {
		return raw, nil
	}
	top, err := parseYAML([]byte(text))
	if top == nil || err != nil {
		return nil, err
	}
	return valueOf(top), nil
}

// syntaxError names the cause of a parser's error. It quotes no value, which may be secret.
func syntaxError(err error, text string) error {
	if strings.Contains(err.Error(), "exceeded max depth") {
		return errTooDeep
	}
	switch n, word := bareBraces(text); {
	case strings.HasPrefix(word, "$"):
		return fmt.Errorf(`is not valid YAML: line %d has a ${...} reference inside { } or [ ]; put that value in quotes, as in "${NAME}"`, n)
	case word != "":
		return fmt.Errorf(`is not valid YAML: line %d has an address with braces inside { } or [ ]; put that value in quotes, as in "shop::account::{user}"`, n)
	}
	const noBreakSpace = "is not valid YAML: line %d contains a no-break space; use plain spaces"
	from := 1 // the parser does not name the first line
	if m := errorLine.FindStringSubmatch(err.Error()); m != nil {
		from, _ = strconv.Atoi(m[1])
	}
	// The parser may name the line before or after the cause.
	for i, line := range strings.Split(text, "\n") {
		indentation := line[:len(line)-len(strings.TrimLeft(line, " \t-"))]
		content, _, _ := strings.Cut(line, "#")
		switch n := i + 1; {
		case strings.Contains(indentation, "\t") && n >= from && (n <= from+1 || strings.Contains(err.Error(), " tab ")):
			return fmt.Errorf("is not valid YAML: line %d is indented with a tab; use spaces", n)
		case n <= from+1 && strings.Contains(content, ":\u00a0"): // blank lines and comments may precede the parser's error
			return fmt.Errorf(noBreakSpace, n)
		case n < from-1 || n > from+1:
		case strings.ContainsRune(content, '\u00a0'):
			return fmt.Errorf(noBreakSpace, n)
		case commentedFilter.MatchString(line):
			return fmt.Errorf("is not valid YAML: the filter on line %d %s", n, quoteFilter)
		case strings.HasPrefix(line, "```"):
			return fmt.Errorf("is not valid YAML: line %d is a Markdown code fence; remove it", n)
		}
	}
	reason, _, cut := strings.Cut(strings.TrimPrefix(err.Error(), "yaml: "), "`")
	if cut {
		reason = strings.TrimSpace(reason) + " (value not shown)"
	}
	return errors.New("is not valid YAML: " + reason)
}

// bareBraces returns the first reference to a variable or placeholder of an address whose braces make a text
// invalid, and its line. The word is empty if no such braces are the cause.
func bareBraces(text string) (line int, word string) {
	references := bracedWord.FindAllStringIndex(text, -1)
	failsWith := func(kept int) bool { // the later references become plain text
		at := len(text)
		if kept < len(references) {
			at = references[kept][0]
		}
		return yamlv3.Unmarshal([]byte(text[:at]+bracedWord.ReplaceAllString(text[at:], "x")), new(yamlv3.Node)) != nil
	}
	if len(references) == 0 || failsWith(0) {
		return 0, ""
	}
	i := sort.Search(len(references), func(i int) bool { return failsWith(i + 1) })
	if i == len(references) {
		return 0, ""
	}
	start, end := references[i][0], references[i][1]
	return 1 + strings.Count(text[:start], "\n"), text[start:end]
}

// checker bounds a document and finds its repeated keys.
type checker struct {
	nodes    int
	repeated []string
}

func (c *checker) document(top *yamlv3.Node) error {
	if top == nil {
		return nil
	}
	if err := c.node(top, 1); err != nil {
		return err
	}
	const most = 3
	if n := len(c.repeated) - most; n > 0 {
		c.repeated = append(c.repeated[:most], fmt.Sprintf("and %d more", n))
	}
	if len(c.repeated) > 0 {
		return errors.New("is not valid YAML: " + strings.Join(c.repeated, "; "))
	}
	return nil
}

func (c *checker) node(n *yamlv3.Node, depth int) error {
	n = target(n)
	switch c.nodes++; {
	case c.nodes > maxNodes:
		return errTooMany
	case n.Kind != yamlv3.ScalarNode && depth > maxDepth: // also an alias that contains itself
		return errTooDeep
	case n.Kind == yamlv3.MappingNode:
		if err := c.keys(n); err != nil {
			return err
		}
	}
	for _, child := range n.Content {
		if err := c.node(child, depth+1); err != nil {
			return err
		}
	}
	return nil
}

func (c *checker) keys(mapping *yamlv3.Node) error {
	lines := map[string]int{}
	for i := 0; i < len(mapping.Content); i += 2 {
		key := target(mapping.Content[i])
		if key.Kind != yamlv3.ScalarNode {
			return fmt.Errorf("is not valid YAML: line %d: a key must be a name", key.Line)
		}
		for _, m := range merged(key, mapping.Content[i+1]) {
			if target(m).Kind != yamlv3.MappingNode {
				return fmt.Errorf("is not valid YAML: line %d: << takes a mapping or a list of mappings", key.Line)
			}
		}
		if first, repeated := lines[key.Value]; repeated {
			c.repeated = append(c.repeated, fmt.Sprintf("line %d: mapping key %q already defined at line %d", key.Line, printable(key.Value), first))
		} else {
			lines[key.Value] = key.Line
		}
	}
	return nil
}

// target returns n, or the node that an alias names.
func target(n *yamlv3.Node) *yamlv3.Node {
	if n.Kind == yamlv3.AliasNode {
		return n.Alias
	}
	return n
}

func isNull(n *yamlv3.Node) bool { return n.Kind == yamlv3.ScalarNode && n.ShortTag() == "!!null" }

func isMerge(key *yamlv3.Node) bool { return key.ShortTag() == "!!merge" }

// merged returns the nodes that a << key merges, and nil for any other key.
func merged(key, value *yamlv3.Node) []*yamlv3.Node {
	switch {
	case !isMerge(key):
		return nil
	case target(value).Kind == yamlv3.SequenceNode:
		return target(value).Content
	}
	return []*yamlv3.Node{value}
}

// pair is one entry of a mapping.
type pair struct{ key, value *yamlv3.Node }

// pairs returns the entries of a checked mapping: its own, then those that it
// merges and does not override.
func pairs(mapping *yamlv3.Node) []pair {
	var own, inherited []pair
	seen := map[string]bool{}
	for i := 0; i < len(mapping.Content); i += 2 {
		key, value := target(mapping.Content[i]), target(mapping.Content[i+1])
		for _, m := range merged(key, value) {
			inherited = append(inherited, pairs(target(m))...)
		}
		if !isMerge(key) {
			own, seen[key.Value] = append(own, pair{key, value}), true
		}
	}
	for _, p := range inherited {
		if !seen[p.key.Value] {
			own, seen[p.key.Value] = append(own, p), true
		}
	}
	return own
}

// valueOf converts a checked node to nil, a string, a [literal], [lostInComment], a []any or a map[string]any.
func valueOf(n *yamlv3.Node) any {
	switch n = target(n); n.Kind {
	case yamlv3.MappingNode:
		values := map[string]any{}
		for _, p := range pairs(n) {
			values[p.key.Value] = valueOf(p.value)
			if isNull(p.value) && commentedFilter.MatchString(p.key.Value+": "+p.key.LineComment+p.value.LineComment) {
				values[p.key.Value] = lostInComment{}
			}
		}
		return values
	case yamlv3.SequenceNode:
		items := make([]any, len(n.Content))
		for i, item := range n.Content {
			items[i] = valueOf(item)
		}
		return items
	}
	var value any
	if n.Decode(&value) != nil {
		return n.Value
	}
	switch value.(type) {
	case nil, string:
		return value
	}
	return literal{n.Value, value}
}

// mapScalars returns a copy of a value in which change has replaced each scalar.
func mapScalars(v any, change func(any) any) any {
	switch v := v.(type) {
	case map[string]any:
		values := make(map[string]any, len(v))
		for name, item := range v {
			values[name] = mapScalars(item, change)
		}
		return values
	case []any:
		items := make([]any, len(v))
		for i, item := range v {
			items[i] = mapScalars(item, change)
		}
		return items
	}
	return change(v)
}
