package docs_test

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

var (
	fenced      = regexp.MustCompile("(?ms)^```.*?^```$")
	link        = regexp.MustCompile(`\]\(([^)\s]+)\)`)
	heading     = regexp.MustCompile(`(?m)^#+ (.+)$`)
	notInAnchor = regexp.MustCompile(`[^\p{L}\p{N} _-]`)
)

// Every relative link of the manual leads to a file, and to a heading if it names one.
func TestLinksResolve(t *testing.T) {
	t.Parallel()
	for _, page := range glob(t, "../*.md", "*.md", "*/*.md", "../web/sdk/*.md", "../testdata/*.md", "../examples/*.md") {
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

func TestIndexListsEveryPage(t *testing.T) {
	t.Parallel()
	index := read(t, "README.md")
	for _, page := range glob(t, "*.md", "*/*.md") {
		if page != "README.md" && !strings.Contains(index, "]("+page+")") {
			t.Errorf("docs/README.md does not link to %s", page)
		}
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
		if _, err := os.Stat(file); err != nil || anchor != "" && !slices.Contains(anchors(t, file), anchor) {
			dangling = append(dangling, m[1])
		}
	}
	return dangling
}

// anchors returns the fragments that GitHub derives from a page's headings.
func anchors(t *testing.T, page string) (list []string) {
	t.Helper()
	for _, m := range heading.FindAllStringSubmatch(prose(t, page), -1) {
		list = append(list, strings.ReplaceAll(notInAnchor.ReplaceAllString(strings.ToLower(m[1]), ""), " ", "-"))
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
