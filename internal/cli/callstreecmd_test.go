//go:build integration

package cli

import (
	"slices"
	"testing"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
)

func TestTreeListsStepsAndChildrenByTime(t *testing.T) {
	t.Parallel()
	tree := &callTree{
		Call:     &adminv1.Call{CallId: "root"},
		steps:    []*adminv1.CallStep{{Name: "mail", AtMs: 3}, {Name: "plan", AtMs: 1}},
		children: []*callTree{{Call: &adminv1.Call{CallId: "child", CreatedAtMs: 2}, steps: []*adminv1.CallStep{{Name: "search"}}}},
	}
	var got []string
	for _, row := range tree.appendRows(nil, "", "") {
		got = append(got, row[0])
	}
	if want := []string{"root", "├─ step plan", "├─ child", "│  └─ step search", "└─ step mail"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
