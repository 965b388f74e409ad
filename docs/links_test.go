//go:build integration

package docs_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

var (
	fenced      = regexp.MustCompile("(?ms)^```.*?^```$")
	link        = regexp.MustCompile(`\]\(([^)\s]+)\)`)
	heading     = regexp.MustCompile(`(?m)^#+ (.+)$`)
	notInAnchor = regexp.MustCompile(`[^\p{L}\p{N} _-]`)
	// A source file names a page by its path, and a section by an anchor or a quoted heading.
	citation = regexp.MustCompile(`docs/([\w/-]+\.md)(?:#([\w-]+)|, "([A-Z][^"\n]*)")?`)
)

// Every relative link of the manual leads to a file, and to a heading if it names one.
func TestLinksResolve(t *testing.T) {
	t.Parallel()
	for _, page := range glob(t, "../*.md", "*.md", "*/*.md", "../web/sdk/*.md", "../testdata/*.md", "../examples/*.md",
		"../sdk/*.md", "../sdk/python/*.md", "../test/*.md", "../test/conformance/*.md", "../bench/*.md") {
		for _, target := range danglingLinks(t, page) {
			t.Errorf("%s: dangling link to %s", page, target)
		}
	}
}

func TestDanglingLinksAreReported(t *testing.T) {
	t.Parallel()
	page := filepath.Join(t.TempDir(), "page.md")
	text := "# Keys, `TLS`\n[a](#keys-tls) [b](page.md#keys-tls) [c](https://example.com)\n" +
		"```sh\n# comment\n```\n[d](#comment) [e](missing.md)\n"
	if err := os.WriteFile(page, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	if got, want := danglingLinks(t, page), []string{"#comment", "missing.md"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

// Every page and section that an error message, an alert, a help text or a comment names exists.
func TestSourcesCiteExistingPages(t *testing.T) {
	t.Parallel()
	testservices.DependOn(t, ".")
	files, err := exec.CommandContext(t.Context(), "git", "grep", "-Ilz", "docs/", "--", "..").Output()
	if err != nil {
		t.Fatalf("git grep: %v", err)
	}
	for file := range strings.SplitSeq(strings.TrimSuffix(string(files), "\x00"), "\x00") {
		for _, target := range danglingCitations(t, read(t, file)) {
			t.Errorf("%s: %s does not exist", file, target)
		}
	}
}

func TestDanglingCitationsAreReported(t *testing.T) {
	t.Parallel()
	const manual = "docs/" // Whole paths would be citations of this file.
	good := []string{"guide/install.md.", "build/sdks.md#with-pip", `build/sdks.md, "With pip"`}
	bad := []string{"missing.md", "guide/install.md#missing", `guide/install.md, "Missing"`}
	for _, target := range slices.Concat(good, bad) {
		if got := danglingCitations(t, "See "+manual+target); (len(got) > 0) != slices.Contains(bad, target) {
			t.Errorf("%s: reported %q", target, got)
		}
	}
}

func TestIndexListsEveryPage(t *testing.T) {
	t.Parallel()
	for _, page := range glob(t, "*.md", "*/*.md") {
		index := "README.md"
		target, internal := strings.CutPrefix(page, "internals/")
		if internal {
			index = "internals/README.md"
		}
		// The site's navigation has only the pages that begin a list item.
		item := regexp.MustCompile(`(?m)^- \[[^]]+\]\(` + regexp.QuoteMeta(target) + `\)`)
		if page != index && !item.MatchString(read(t, index)) {
			t.Errorf("docs/%s has no list item for %s", index, page)
		}
	}
	if !strings.Contains(read(t, "README.md"), "](internals/README.md)") {
		t.Error("docs/README.md does not link to the index of the internals")
	}
	if !strings.Contains(read(t, "../README.md"), "](docs/README.md") {
		t.Error("README.md does not link to docs/README.md")
	}
}

func TestIndexListsEveryExample(t *testing.T) {
	t.Parallel()
	index := read(t, "../examples/README.md")
	for _, example := range glob(t, "../examples/[a-z]*", "../examples/python/*.py") {
		name := strings.TrimPrefix(example, "../examples/")
		if !strings.Contains(index, "]("+name+")") && !strings.Contains(index, "]("+name+"/") {
			t.Errorf("examples/README.md does not link to %s", name)
		}
	}
}

func danglingLinks(t *testing.T, page string) (dangling []string) {
	t.Helper()
	for _, m := range link.FindAllStringSubmatch(prose(t, page), -1) {
		if strings.Contains(m[1], "://") {
			continue
		}
		name, anchor, _ := strings.Cut(m[1], "#")
		file := page
		if name != "" {
			file = filepath.Join(filepath.Dir(page), name)
		}
		if !resolves(t, file, anchor) {
			dangling = append(dangling, m[1])
		}
	}
	return dangling
}

func danglingCitations(t *testing.T, text string) (dangling []string) {
	t.Helper()
	for _, m := range citation.FindAllStringSubmatch(text, -1) {
		if !resolves(t, m[1], m[2]+anchorOf(m[3])) {
			dangling = append(dangling, m[0])
		}
	}
	return dangling
}

// resolves reports whether a file exists, and has the anchor unless that is empty.
func resolves(t *testing.T, file, anchor string) bool {
	t.Helper()
	_, err := os.Stat(file)
	return err == nil && (anchor == "" || slices.Contains(anchors(t, file), anchor))
}

func anchorOf(title string) string {
	return strings.ReplaceAll(notInAnchor.ReplaceAllString(strings.ToLower(title), ""), " ", "-")
}

// anchors returns the fragments that GitHub derives from a page's headings.
func anchors(t *testing.T, page string) (list []string) {
	t.Helper()
	for _, m := range heading.FindAllStringSubmatch(prose(t, page), -1) {
		list = append(list, anchorOf(m[1]))
	}
	return list
}

// prose returns a page without its code blocks.
func prose(t *testing.T, page string) string {
	t.Helper()
	return fenced.ReplaceAllString(read(t, page), "")
}

// glob returns the matches of all patterns. Each pattern must match something.
func glob(t *testing.T, patterns ...string) (files []string) {
	t.Helper()
	for _, pattern := range patterns {
		matches, err := filepath.Glob(pattern)
		if err != nil || len(matches) == 0 {
			t.Fatalf("no match for %s: %v", pattern, err)
		}
		files = append(files, matches...)
	}
	return files
}
