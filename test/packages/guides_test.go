package packages

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

const (
	projectGuide = root + "/docs/build/chat.md"
	launchGuide  = root + "/docs/build/companies.md"
)

func read(t *testing.T, path string) string {
	t.Helper()
	text, err := os.ReadFile(path)
	must(t, err)
	return string(text)
}

// codeBlocks returns a page's blocks of one language. The Python SDK's tests run the section on end users.
func codeBlocks(t *testing.T, path, language string) (blocks []string) {
	t.Helper()
	page, _, _ := strings.Cut(read(t, path), "\n## End users\n")
	for _, match := range regexp.MustCompile("(?s)```"+language+"\n(.*?)```").FindAllStringSubmatch(page, -1) {
		blocks = append(blocks, match[1])
	}
	if len(blocks) == 0 {
		t.Fatalf("%s has no block of %s", path, language)
	}
	return blocks
}

func TestGuidesQuoteTheShop(t *testing.T) {
	t.Parallel()
	words := func(text string) string { return strings.Join(strings.Fields(text), " ") }
	for _, quote := range []struct{ page, language, file string }{
		{projectGuide, "python", "assistant.py"},
		{projectGuide, "yaml", "gateway.yaml"},
		{projectGuide, "tsx", "web/chat.tsx"},
		{launchGuide, "toml", "shop.toml"},
	} {
		for _, block := range codeBlocks(t, quote.page, quote.language) {
			if !strings.Contains(words(read(t, root+"/examples/shop/"+quote.file)), words(block)) {
				t.Errorf("%s lacks this block of %s:\n%s", quote.file, quote.page, block)
			}
		}
	}
}

// launchAsInTheGuide adds the guide's settings, and runs its commands that need no root.
func launchAsInTheGuide(t *testing.T, p project) {
	t.Helper()
	file := filepath.Join(p.dir, "gateway.yaml")
	must(t, os.WriteFile(file, []byte(read(t, file)+codeBlocks(t, launchGuide, "yaml")[0]), 0o600))
	p.serve(t, "serve", shopIsReady)
	script := ""
	for _, block := range codeBlocks(t, launchGuide, "sh") {
		if strings.HasPrefix(block, ".venv/") {
			script += strings.ReplaceAll(block, "127.0.0.1:8080", p.httpAddr)
		}
	}
	out, _ := run(t, p.dir, p.env, "sh", "-ec", script)
	for _, want := range []string{"https://agents.example.com/#code=", "saved data in "} {
		if !strings.Contains(out, want) {
			t.Errorf("the commands did not print %q:\n%s", want, out)
		}
	}
}
