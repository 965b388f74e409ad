package main

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"strings"
)

// A sourceFile is a Go file as it was when the command started.
type sourceFile struct {
	// path is relative to the module's root.
	path, packageName, text string
}

// A fault is one small change of a file, which package planted can switch on.
type fault struct {
	file *sourceFile
	line int
	// index counts the faults of the file, with an outer one before those inside it.
	index       int
	description string
	// The fault puts prefix and suffix around the bytes from start to end. The prefix has a %q for the fault's id.
	start, end     int
	prefix, suffix string
	// The fault of a comparison also turns the operator at operatorAt into an argument.
	operator   string
	operatorAt int
}

// id is unique in the module, and valid as the name of a file.
func (f *fault) id() string {
	return fmt.Sprintf("%s-%d", strings.ReplaceAll(f.file.path, "/", "-"), f.index)
}

func (f *fault) String() string { return fmt.Sprintf("%s:%d: %s", f.file.path, f.line, f.description) }

// findFaults returns all faults that a file can have. A generated file has none.
func findFaults(path, text string) ([]*fault, error) {
	positions := token.NewFileSet()
	syntax, err := parser.ParseFile(positions, path, text, parser.ParseComments|parser.SkipObjectResolution)
	if err != nil || ast.IsGenerated(syntax) {
		return nil, err
	}
	f := finder{
		file:      &sourceFile{path: path, packageName: syntax.Name.Name, text: text},
		positions: positions.File(syntax.Pos()),
		forced:    map[ast.Node][]bool{},
		skipped:   map[ast.Node]bool{},
	}
	ast.Inspect(syntax, f.visit)
	return f.faults, nil
}

type finder struct {
	file      *sourceFile
	positions *token.File
	// A node's parent marks it as a condition with the values to force, or as a statement to skip.
	forced  map[ast.Node][]bool
	skipped map[ast.Node]bool
	faults  []*fault
}

func (f *finder) visit(node ast.Node) bool {
	f.mark(node)
	if f.skipped[node] {
		f.add(node, "is skipped", "if !PlantedFault(%q) { ", " }")
	}
	for _, value := range f.forced[node] {
		f.add(node, fmt.Sprint("is always ", value), fmt.Sprintf("PlantedCondition(%%q, %t, ", value), ")")
	}
	if e, ok := node.(*ast.BinaryExpr); ok && offByOne[e.Op] != "" {
		added := f.add(e, "uses "+offByOne[e.Op], "PlantedComparison(%q, ", ")")
		added.operator, added.operatorAt = e.Op.String(), f.positions.Offset(e.OpPos)
	}
	return true
}

var offByOne = map[token.Token]string{token.LSS: "<=", token.LEQ: "<", token.GTR: ">=", token.GEQ: ">"}

func (f *finder) mark(node ast.Node) {
	switch n := node.(type) {
	case *ast.IfStmt:
		f.force(n.Cond, false, true)
	case *ast.ForStmt:
		f.force(n.Cond, false) // an endless loop would only cost time
	case *ast.SwitchStmt:
		if n.Tag == nil {
			for _, clause := range n.Body.List {
				for _, condition := range clause.(*ast.CaseClause).List {
					f.force(condition, false, true)
				}
			}
		}
	case *ast.BinaryExpr:
		if n.Op == token.LAND || n.Op == token.LOR {
			// The neutral value has the effect of deleting the operand.
			f.force(n.X, n.Op == token.LAND)
			f.force(n.Y, n.Op == token.LAND)
		}
		if n.Op.Precedence() <= token.EQL.Precedence() && f.forced[n] == nil {
			f.force(n, false, true)
		}
	case *ast.BlockStmt:
		f.skip(n.List)
	case *ast.CaseClause:
		f.skip(n.Body)
	case *ast.CommClause:
		f.skip(n.Body)
	}
}

func (f *finder) force(condition ast.Expr, values ...bool) {
	if condition != nil {
		f.forced[ast.Unparen(condition)] = values
	}
}

func (f *finder) skip(statements []ast.Stmt) {
	for _, statement := range statements {
		switch s := statement.(type) {
		case *ast.ExprStmt, *ast.IncDecStmt, *ast.SendStmt, *ast.GoStmt, *ast.DeferStmt:
			f.skipped[s] = true
		case *ast.AssignStmt:
			f.skipped[s] = s.Tok != token.DEFINE
		}
	}
}

func (f *finder) add(node ast.Node, effect, prefix, suffix string) *fault {
	start, end := f.positions.Offset(node.Pos()), f.positions.Offset(node.End())
	code, _, continues := strings.Cut(f.file.text[start:end], "\n")
	if continues {
		code += " ..."
	}
	added := &fault{
		file: f.file, line: f.positions.Line(node.Pos()), index: len(f.faults), description: "`" + code + "` " + effect,
		start: start, end: end, prefix: prefix, suffix: suffix,
	}
	f.faults = append(f.faults, added)
	return added
}
