//go:build integration

package typed

import (
	"context"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/client"
)

func TestAServiceReadsAnEndUsersCallOnlyInHerName(t *testing.T) {
	g := start(t)
	web, forAnn := g.Connect(t, client.ServiceReplica("web")), client.WithEndUser(t.Context(), "ann")
	file, err := web.Upload(forAnn, client.Upload{Name: "a.txt", Content: strings.NewReader("x"), Workspace: "demo"})
	must(t, err)
	anns, err := web.Call(forAnn, "tb::demo::assistant", "Look.", client.WithFiles(file))
	must(t, err)
	for name, read := range map[string]func(context.Context) (any, error){
		"Attach": func(ctx context.Context) (any, error) { return web.Attach(ctx, anns.ID) },
		"File":   func(ctx context.Context) (any, error) { return web.File(ctx, file.ID, anns.ID) },
	} {
		t.Run(name, func(t *testing.T) {
			_, err := read(t.Context())
			wantError(t, err, client.CodeNotFound, "WithEndUser")
			_, err = read(client.WithEndUser(t.Context(), ""))
			wantError(t, err, client.CodeInvalidArgument, "empty")
			_, err = read(forAnn)
			must(t, err)
		})
	}
	_, err = web.CancelTask(t.Context(), anns.ID, "the shop closes")
	must(t, err)
}
