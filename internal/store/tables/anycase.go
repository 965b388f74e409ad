package tables

import (
	"regexp"
	"strings"
	"unicode"
)

// containsInAnyCase returns the condition that a column contains a text. It spells out the cases of each letter,
// because lower() knows only ASCII in SQLite, and under the collation "C".
func (t *Tables) containsInAnyCase(q *taskQuery, column, text string) string {
	var glob, expression strings.Builder
	for _, r := range text {
		cases := []string{string(r)}
		for other := unicode.SimpleFold(r); other != r; other = unicode.SimpleFold(other) {
			cases = append(cases, string(other))
		}
		if len(cases) > 1 || strings.ContainsRune("*?[", r) {
			glob.WriteString("[" + strings.Join(cases, "") + "]")
		} else {
			glob.WriteRune(r)
		}
		if len(cases) > 1 {
			expression.WriteString("(?:" + strings.Join(cases, "|") + ")")
		} else {
			expression.WriteString(regexp.QuoteMeta(string(r)))
		}
	}
	if t.o.Lateral {
		return column + " ~ " + q.arg(expression.String())
	}
	return column + " glob " + q.arg("*"+glob.String()+"*")
}
