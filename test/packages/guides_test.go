//go:build integration

package packages

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

const shopGuide = root + "/docs/build/chat.md"

func read(t *testing.T, path string) string {
	t.Helper()
	text, err := os.ReadFile(path)
	must(t, err)
	return string(text)
}

// codeBlocks returns a page's blocks of one language.
func codeBlocks(t *testing.T, path, language string) []string {
	t.Helper()
	return blocksIn(t, path, read(t, path), language)
}

// shopBlocks returns the blocks of one language in a section of the shop's guide.
// The Python SDK's tests run the sections on approver functions and on the backend.
func shopBlocks(t *testing.T, heading, language string) []string {
	t.Helper()
	return sectionBlocks(t, shopGuide, heading, language)
}

// sectionBlocks returns the blocks of one language in a section of a page.
func sectionBlocks(t *testing.T, path, heading, language string) []string {
	t.Helper()
	_, section, _ := strings.Cut(read(t, path), "\n## "+heading+"\n")
	section, _, _ = strings.Cut(section, "\n## ")
	return blocksIn(t, heading, section, language)
}

func blocksIn(t *testing.T, name, page, language string) (blocks []string) {
	t.Helper()
	for _, match := range regexp.MustCompile("(?s)```"+language+"\n(.*?)```").FindAllStringSubmatch(page, -1) {
		blocks = append(blocks, match[1])
	}
	if len(blocks) == 0 {
		t.Fatalf("%s has no block of %s", name, language)
	}
	return blocks
}

// words returns a text with one space for each run of white space.
func words(text string) string { return strings.Join(strings.Fields(text), " ") }

func checkListingsAreIn(t *testing.T, file string, listings []string) {
	t.Helper()
	for _, listing := range listings {
		if !strings.Contains(words(read(t, file)), words(listing)) {
			t.Errorf("%s lacks this listing:\n%s", file, listing)
		}
	}
}

func TestGuidesQuoteTheShop(t *testing.T) {
	t.Parallel()
	for _, quote := range []struct{ heading, language, file string }{
		{"How it works", "python", "assistant.py"},
		{"How it works", "yaml", "gateway.yaml"},
		{"The chat page", "tsx", "web/chat.tsx"},
		{"Companies and people", "toml", "companies.toml"},
	} {
		checkListingsAreIn(t, root+"/examples/shop/"+quote.file, shopBlocks(t, quote.heading, quote.language))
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
	must(t, os.WriteFile(file, []byte(read(t, file)+shopBlocks(t, "Launching on one server", "yaml")[0]), 0o600))
	p.serve(t, "serve", appIsReady)
	script := ""
	for _, block := range shopBlocks(t, "Launching on one server", "sh") {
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
