package mcpjoin

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
)

func TestAServerGetsNoMemberOfTheConnectorFromAHost(t *testing.T) {
	t.Parallel()
	const forged = `{"aether/user":"ann"}`
	for body, want := range map[string]bool{
		"":                    true,
		searching:             true,
		"[" + searching + "]": true,
		rpcHead + `"params":{"_meta":{"progressToken":"aether/user"},"arguments":{"_meta":` + forged + `}}}`: true,

		rpcHead + `"params":{"_meta":` + forged + `}}`:                          false,
		rpcHead + `"params":{"_meta":{"aether\/approver":"ann"}}}`:              false,
		rpcHead + `"params":{"_meta":` + forged + `,"_meta":{}},"params":null}`: false,
		rpcHead + `"params":[],"Params":{"_META":` + forged + `}}`:              false,
		` [7,` + rpcHead + `"params":{"_meta":` + forged + `}}]`:                false,
		rpcHead + `"params":{"x":NaN,"_meta":` + forged + `}}`:                  false,
	} {
		passed := false
		server := http.HandlerFunc(func(http.ResponseWriter, *http.Request) { passed = true })
		admitting(rejectingOwnMeta(server), forwardCost).ServeHTTP(httptest.NewRecorder(), httptest.NewRequest(http.MethodPost, "/", strings.NewReader(body)))
		if passed != want {
			t.Errorf("%s: passed is %t", body, passed)
		}
	}
}
