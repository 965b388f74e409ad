package file_test

import (
	"testing"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
)

// storedName uploads a file, and returns the name that its readers get.
func (f *fixture) storedName(name string) string {
	ticket := must(f.Announce(f.tb.Context(), "w", "ann", &aetherv1.FileRef{Name: name, Size: 1})).GetTicket()
	id := must(f.upload(ticket, "x")).GetId()
	return must(f.Find(f.tb.Context(), store.FileQuery{ID: id})).Name
}

func TestANameThatWouldLeaveItsFolderIsShortened(t *testing.T) {
	t.Parallel()
	f := setup(t)
	for name, want := range map[string]string{
		"../agent.py": "agent.py", "a/../../agent.py": "agent.py", "/etc/passwd": "passwd", "../.env": ".env", "../src/": "src",
		`..\agent.py`: "agent.py", `a\..\../agent.py`: "agent.py", `\\host\share\a.txt`: "a.txt",
		`a\b/../../agent.py`:  "agent.py", // it leaves only where a backslash is an ordinary character
		`C:\Users\ann\cv.pdf`: "cv.pdf", "c:cv.pdf": "cv.pdf", "../C:D:cv.pdf": "cv.pdf",
		"..": "", "../..": "", "/": "", "C:..": "",
	} {
		if got := f.storedName(name); got != want {
			t.Errorf("%q is stored as %q, want %q", name, got, want)
		}
	}
}

func TestANameThatStaysInItsFolderIsKept(t *testing.T) {
	t.Parallel()
	f := setup(t)
	for _, name := range []string{"", ".", ".env", "..notes", "a..b.txt", "src/main.go", `src\main.go`, "a/../b.txt", "./a", "1:2.txt", "re: offer.eml", "報告.pdf"} {
		if got := f.storedName(name); got != name {
			t.Errorf("%q is stored as %q", name, got)
		}
	}
}
