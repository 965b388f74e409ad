//go:build integration

package docs_test

import (
	"flag"
	"fmt"
	"go/ast"
	"go/constant"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"
)

var update = flag.Bool("update", false, "write the values of the constants into reference/limits.md")

// figure matches a number, its unit, and the comment that names its constant, as in
// "4 MiB<!-- internal/api/server.maxReceive -->".
var figure = regexp.MustCompile(`(\d[\d,]*)( KiB| MiB| s| days)?<!-- ([\w/]+)\.(\w+) -->`)

var (
	units     = map[string]int64{"": 1, " KiB": 1 << 10, " MiB": 1 << 20, " s": int64(time.Second), " days": int64(24 * time.Hour)}
	durations = map[string]time.Duration{"Second": time.Second, "Minute": time.Minute, "Hour": time.Hour}
)

// The figures of the limits page are those of the constants. Most of those are not exported, so the
// test reads them from the sources.
func TestLimitsPage(t *testing.T) {
	const path = "reference/limits.md" // not parallel, because other tests read it
	page := read(t, path)
	const headers = 1
	if figures, comments := len(figure.FindAllString(page, -1)), strings.Count(page, "<!--")-headers; figures != comments || figures == 0 {
		t.Errorf("%d of %d comments follow a figure and name a constant", figures, comments)
	}
	packages := map[string]constants{}
	generated := figure.ReplaceAllStringFunc(page, func(written string) string {
		parts := figure.FindStringSubmatch(written)
		number, unit, dir, name := parts[1], parts[2], parts[3], parts[4]
		if packages[dir] == nil {
			packages[dir] = constantsOf(t, filepath.Join("..", dir))
		}
		value, known := constant.Int64Val(packages[dir].evaluate(ast.NewIdent(name)))
		if !known || value%units[unit] != 0 {
			t.Errorf("%s: the constant is missing, or is no whole number of this unit", written)
			return written
		}
		want := withCommas(value / units[unit])
		if want != number && !*update {
			t.Errorf("%s: the constant is %s%s; run this test with -update", written, want, unit)
		}
		return want + strings.TrimPrefix(written, number)
	})
	if *update {
		if err := os.WriteFile(path, []byte(generated), 0o600); err != nil {
			t.Fatal(err)
		}
	}
}

func withCommas(n int64) string {
	if n < 1000 {
		return strconv.FormatInt(n, 10)
	}
	return fmt.Sprintf("%s,%03d", withCommas(n/1000), n%1000)
}

// constants holds the definitions of a package's top-level constants.
type constants map[string]ast.Expr

func constantsOf(t *testing.T, dir string) constants {
	t.Helper()
	found := constants{}
	for _, name := range glob(t, filepath.Join(dir, "*.go")) {
		if strings.HasSuffix(name, "_test.go") {
			continue
		}
		file, err := parser.ParseFile(token.NewFileSet(), name, nil, parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}
		ast.Inspect(file, func(node ast.Node) bool {
			switch node := node.(type) {
			case *ast.File:
				return true
			case *ast.GenDecl:
				return node.Tok == token.CONST
			case *ast.ValueSpec:
				for i, value := range node.Values {
					found[node.Names[i].Name] = value
				}
			}
			return false
		})
	}
	return found
}

// evaluate knows literals, arithmetic, durations and the package's other constants. The value of any
// other expression is unknown.
func (c constants) evaluate(e ast.Expr) constant.Value {
	switch e := e.(type) {
	case *ast.BasicLit:
		return constant.MakeFromLiteral(e.Value, e.Kind, 0)
	case *ast.Ident:
		return c.evaluate(c[e.Name])
	case *ast.SelectorExpr:
		if d, ok := durations[e.Sel.Name]; ok {
			return constant.MakeInt64(int64(d))
		}
	case *ast.BinaryExpr:
		left, right := c.evaluate(e.X), c.evaluate(e.Y)
		if e.Op != token.SHL {
			return constant.ToInt(constant.BinaryOp(left, e.Op, right))
		}
		if bits, ok := constant.Uint64Val(right); ok {
			return constant.Shift(left, e.Op, uint(bits))
		}
	}
	return constant.MakeUnknown()
}
