package storetest

import (
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

var fileTests = []test{{"TombstoneKeepsOnlyTheID", tombstoneKeepsOnlyTheID}}

func tombstoneKeepsOnlyTheID(t *testing.T, b *fixture) {
	ctx, now := t.Context(), b.now()
	due := now.Add(time.Minute)
	b.noError(b.s.AddFile(ctx, store.File{ID: "f", Workspace: "w", Uploader: "ann", Name: "cv.pdf", Size: 4, Secret: "s", State: store.FileExpired}, ""))
	for _, id := range []string{"f", "f", "missing"} {
		b.noError(b.s.TombstoneFile(ctx, id, now, due))
	}
	files, err := b.s.Files(ctx, store.FileQuery{DueBy: due})
	b.noError(err)
	if len(files) != 1 || !files[0].Tombstone || files[0].Uploader != "" || files[0].Name != "" {
		t.Errorf("got %+v, want one tombstone", files)
	}
	usage, err := b.s.UsageOf(ctx, "w")
	b.noError(err)
	if got := usage[store.UsageFiles]; got != 1024 {
		t.Errorf("%d bytes are charged, want 1024", got)
	}
}
