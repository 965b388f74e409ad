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

// codeBlocks returns a page's blocks of one language. The Python SDK's tests run the last two sections of the launch guide.
func codeBlocks(t *testing.T, path, language string) (blocks []string) {
	t.Helper()
	page, _, _ := strings.Cut(read(t, path), "\n## Choosing approvers with a function\n")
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
		{launchGuide, "toml", "companies.toml"},
	} {
		for _, block := range codeBlocks(t, quote.page, quote.language) {
			if !strings.Contains(words(read(t, root+"/examples/shop/"+quote.file)), words(block)) {
				t.Errorf("%s lacks this block of %s:\n%s", quote.file, quote.page, block)
			}
		}
	}
}

func TestOnlyTheFilesThatTheReadmeNamesKnowTheShop(t *testing.T) {
	t.Parallel()
	dir := root + "/examples/shop/"
	_, steps, _ := strings.Cut(read(t, dir+"README.md"), "## Make it your own")
	steps, _, _ = strings.Cut(steps, "The other files")
	files, _ := run(t, dir, nil, "git", "grep", "-ilE", "shop|refund|orders|payment|shipping|customer")
	for file := range strings.FieldsSeq(files) {
		if file != "README.md" && !strings.Contains(steps, "`"+file+"`") {
			t.Errorf("%s mentions the shop", file)
		}
	}
}

// replaceShop follows the README's steps to another product.
func replaceShop(t *testing.T, p project) {
	t.Helper()
	for _, file := range []string{"orders.py", "payments.py", "shipping.py", "test_shop.py"} {
		must(t, os.Remove(filepath.Join(p.dir, file)))
	}
	config, _, _ := strings.Cut(read(t, filepath.Join(p.dir, "gateway.yaml")), "\nhooks:")
	for file, text := range map[string]string{
		"gateway.yaml": config,
		"product.py":   read(t, filepath.Join(p.dir, "product.py")) + "NEEDS_APPROVAL = INTERNAL_AGENTS = PAGES = []\n",
		"tools.py":     "from mcp.server.mcpserver import MCPServer\ns = MCPServer('desk')\ns.add_tool(lambda: 'none', 'tickets')\ns.run()\n",
	} {
		must(t, os.WriteFile(filepath.Join(p.dir, file), []byte(text), 0o600))
	}
}

// launchAsInTheGuide adds the guide's settings, and runs its commands that need no root.
func launchAsInTheGuide(t *testing.T, p project) {
	t.Helper()
	file := filepath.Join(p.dir, "gateway.yaml")
	must(t, os.WriteFile(file, []byte(read(t, file)+codeBlocks(t, launchGuide, "yaml")[0]), 0o600))
	p.serve(t, "serve", appIsReady)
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
