//go:build integration || race

package a2ajoin_test

import (
	"bytes"
	"encoding/json"
	"reflect"
	"testing"

	"github.com/a2aproject/a2a-go/v2/a2a"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/api/a2a/a2atest"
	"github.com/aether-gateway/gateway/internal/api/httpapi"
	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
)

func TestFilesPassInBothDirections(t *testing.T) {
	t.Parallel()
	f := scripted(t, func(_ string, body []byte) []string {
		var r struct {
			Params struct {
				Message struct{ Parts json.RawMessage }
			}
		}
		_ = json.Unmarshal(body, &r)
		return []string{`{"task":` + taskJSON("COMPLETED", `,"artifacts":[{"artifactId":"a","parts":`+string(r.Params.Message.Parts)+`}]`) + `}`}
	}, func(f *fixture) {
		f.Gateway = a2atest.Start(t, httpapi.Options{}, gatewaytest.WithFiles(t), func(o *gateway.Options) { o.MaxPayload = 4096 })
	})
	photo, r := bytes.Repeat([]byte{0xff}, 100_000), a2atest.Ask("look", "")
	r.Message.Parts = append(r.Message.Parts, &a2a.Part{Content: a2a.Raw(photo), Filename: "a.png", MediaType: "image/png"})

	alice := a2atest.Must(f.Connect(client.Options{Identity: client.User("alice", "1"), Token: f.UserToken("alice", "shop")}))(t)
	attached := a2atest.Must(alice.Upload(f.Ctx, client.Upload{Name: "a.png", Content: bytes.NewReader(photo)}))(t)
	call := a2atest.Must(alice.Call(f.Ctx, a2atest.Address, "look", client.WithFiles(attached)))(t)
	byURI := a2atest.Ask("look", "")
	byURI.Message.Parts = append(byURI.Message.Parts, &a2a.Part{Content: a2a.URL(httpapi.FileURI + attached.ID)})

	for caller, task := range map[string]*a2a.Task{
		"uploading": f.Send(f.As("alice"), byURI), "A2A": f.Send(f.As("alice"), r), "SDK": f.Await(f.As("alice"), a2a.TaskID(call.ID), a2atest.Ended),
	} {
		if len(task.Artifacts) != 1 || !reflect.DeepEqual(task.Artifacts[0].Parts, r.Message.Parts) {
			t.Errorf("the parts of an %s caller have changed; the task is %s", caller, task.Status.State)
		}
	}
}
