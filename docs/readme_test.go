//go:build integration

package docs_test

import (
	"strings"
	"testing"
)

// Each link in the README's table of routing leads to a section with commands and their output.
// sdk/python/tests/test_guides.py runs those of every page that begins by starting a gateway.
func TestTheReadmeLinksListingsThatRun(t *testing.T) {
	t.Parallel()
	_, table, _ := strings.Cut(read(t, "../README.md"), "\n## What it routes\n")
	table, _, _ = strings.Cut(table, "\n## ")
	links := link.FindAllStringSubmatch(table, -1)
	if len(links) == 0 {
		t.Fatal("the README has no table of routing")
	}
	for _, target := range links {
		file, anchor, _ := strings.Cut(target[1], "#")
		page := read(t, "../"+file)
		if !strings.Contains(page, "[Start a gateway](../README.md#running-the-examples)") {
			t.Errorf("no test follows %s", file)
		}
		if !strings.Contains(sectionOf(page, anchor), "```console\n$ ") {
			t.Errorf("%s shows no command with its output", target[1])
		}
	}
}

// sectionOf returns the text between the heading with an anchor and the next heading of any level.
func sectionOf(page, anchor string) string {
	for section := range strings.SplitSeq(page, "\n##") {
		title, text, _ := strings.Cut(strings.TrimLeft(section, "# "), "\n")
		if anchorOf(title) == anchor {
			return text
		}
	}
	return ""
}
