//go:build integration

package cli

import (
	"regexp"
	"strings"
	"testing"

	"github.com/alecthomas/kong"
)

func TestHelpNamesEveryCommandOnOneScreen(t *testing.T) {
	t.Parallel()
	help := succeed(t, nil, "--help")
	if strings.Count(help, "\n") > 23 || regexp.MustCompile(`.{81}`).MatchString(help) || strings.Index(help, "migrate") < strings.Index(help, "send") {
		t.Errorf("the help is not one screen with the everyday commands first:\n%s", help)
	}
	for _, node := range kong.Must(&commands{}).Model.Children {
		if !regexp.MustCompile(`[ ,] ` + node.Name + `(,|\n|  )`).MatchString(help) {
			t.Errorf("the help lacks %s", node.Name)
		}
	}
	if all := succeed(t, nil, "help", "--all"); !strings.Contains(all, "calls cancel") {
		t.Errorf("help --all lacks the subcommands:\n%s", all)
	}
}
