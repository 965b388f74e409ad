package testpeer

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"io/fs"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
)

// The test finds the kinds in the source, because a gateway registers some only in certain configurations.
func TestEachKindHasASample(t *testing.T) {
	for dir, nodes := range productSource(t) {
		samples, kinds := must(readSamples(dir)), findKinds(dir, nodes)
		for kind := range kinds {
			if !slices.ContainsFunc(samples, func(s sample) bool { return s.kind == kind }) {
				t.Errorf("%s: the kind %q has no sample; see docs/internals/compatibility.md", dir, kind)
			}
		}
		for _, s := range samples {
			payloads, found := kinds[s.kind]
			if !found && !strings.HasPrefix(s.kind, "relay.") { // package rpc declares these, and package session their payloads
				t.Errorf("%s: the kind %q has a sample, but is not in the source", dir, s.kind)
			}
			prefix, plain := map[string]string{formatText: "[]byte(", formatEmpty: "nil"}[s.format]
			differs := func(payload string) bool { return !strings.HasPrefix(payload, prefix) }
			if plain && (len(payloads) == 0 || slices.ContainsFunc(payloads, differs)) {
				t.Errorf("%s: the kind %q has the format %s, but its senders pass %q", dir, s.kind, s.format, payloads)
			}
		}
	}
}

// productSource returns the syntax nodes of each directory of internal, without the tests and their support packages.
func productSource(t *testing.T) map[string][]ast.Node {
	nodes := map[string][]ast.Node{}
	err := filepath.WalkDir("../..", func(path string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case entry.IsDir() && (strings.HasPrefix(entry.Name(), "test") || strings.HasSuffix(path, "test")):
			return fs.SkipDir
		case strings.HasSuffix(path, ".go") && !strings.HasSuffix(path, "_test.go"):
			dir, file := filepath.Dir(path), must(parser.ParseFile(token.NewFileSet(), path, nil, parser.SkipObjectResolution))
			nodes[dir] = slices.AppendSeq(nodes[dir], ast.Preorder(file))
		}
		return nil
	})
	if err != nil || nodes["../../cluster/rpc"] == nil {
		t.Fatalf("the source was not found: %v", err)
	}
	return nodes
}

// These methods take a kind as their last argument but one. The values are their numbers of arguments.
var (
	senders   = map[string]int{"Send": 3, "CallAll": 3, "Call": 4}
	receivers = map[string]int{"Listen": 2, "listen": 2, "Handle": 2, "HandleFrequent": 2}
)

var kindName = regexp.MustCompile(`^kind[A-Z]|^[a-z]\w*Kind$`)

// findKinds returns the kinds of a package, each with the expressions that its senders pass as the payload. A kind
// is a constant string that is named like one, or that is passed to one of the senders or receivers.
func findKinds(dir string, nodes []ast.Node) map[string][]string {
	kinds, constants := map[string][]string{}, map[string]string{}
	declare := func(name, value string) {
		// Only the transport has kinds without a dot.
		if kindName.MatchString(name) && value != "" && (strings.Contains(value, ".") || strings.Contains(dir, "/cluster/")) {
			kinds[value] = nil
		}
	}
	for _, node := range nodes {
		switch n := node.(type) {
		case *ast.ValueSpec:
			for i, value := range n.Values {
				name := n.Names[i].Name
				constants[name] = stringOf(value, nil)
				declare(name, constants[name])
			}
		case *ast.KeyValueExpr:
			declare(types.ExprString(n.Key), stringOf(n.Value, nil))
		}
	}
	for _, node := range nodes {
		call, ok := node.(*ast.CallExpr)
		if !ok || len(call.Args) < 2 {
			continue
		}
		count := len(call.Args)
		kind := stringOf(call.Args[count-2], constants)
		method, ok := call.Fun.(*ast.SelectorExpr)
		if !ok || kind == "" || kind == "tcp" || strings.ContainsAny(kind, "/: ") { // a network, an HTTP route, an address or a sentence
			continue
		}
		if senders[method.Sel.Name] == count {
			kinds[kind] = append(kinds[kind], types.ExprString(call.Args[count-1]))
		} else if receivers[method.Sel.Name] == count && kinds[kind] == nil {
			kinds[kind] = []string{}
		}
	}
	return kinds
}

// stringOf returns the value of a string literal or of one of the constants, and otherwise "".
func stringOf(e ast.Expr, constants map[string]string) string {
	switch e := e.(type) {
	case *ast.Ident:
		return constants[e.Name]
	case *ast.BasicLit:
		if e.Kind == token.STRING {
			return must(strconv.Unquote(e.Value))
		}
	}
	return ""
}
