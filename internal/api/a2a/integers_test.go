//go:build integration || race

package a2a_test

import (
	"net/http"
	"testing"

	"github.com/aether-gateway/gateway/internal/api/a2a/a2atest"
)

func TestLargeIntegersReachTheHandlerUnchanged(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	const (
		data   = `{"twice":[{"a":1},2],"twice":[],"ids":[9007199254740993,-1234567890123456789,1.0,null]}`
		echoed = `\"ids\":[9007199254740993,-1234567890123456789,1,null]`
	)
	with := func(parts string) string {
		return `{"message":{"messageId":"1","role":"ROLE_USER","parts":[` + parts + `]}}`
	}
	old := `{"message":{"kind":"message","messageId":"2","role":"user","parts":[{"kind":"data","data":` + data + `}]}}`
	for name, r := range map[string]request{
		"HTTP+JSON": {path: a2atest.Path + "message:send", body: with(`{"data":` + data + `}`)},
		"two parts": {body: rpc("SendMessage", with(`{"text":"a"},{"data":`+data+`}`))},
		"metadata":  {body: rpc("SendMessage", with(`{"text":"a"},{"data":{},"metadata":`+data+`}`))},
		"0.3":       {body: rpc("message/send", old), header: map[string]string{"A2A-Version": "0.3"}},
	} {
		s.expect(name, r, http.StatusOK, echoed)
	}
}
