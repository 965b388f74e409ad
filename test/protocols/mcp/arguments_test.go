//go:build integration

package mcp

import (
	"bytes"
	"compress/zlib"
	"context"
	"encoding/base64"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/base/keyorder"
)

func TestOrderCannotChangeApprovedArguments(t *testing.T) {
	t.Parallel()
	s := openShop(startGateway(t), serverKinds["stdio"](t), "--approve", "refund=user")
	ann := s.customer("ann")
	const sorted = `{"a":1.0,"b":9007199254740993}`
	approve := func(arguments, steps string) {
		var packed bytes.Buffer
		w := zlib.NewWriter(&packed)
		fmt.Fprintln(w, steps)
		must(t, w.Close())
		metadata := map[string]string{keyorder.MetadataKey: base64.StdEncoding.EncodeToString(packed.Bytes())}
		answer, err := ann.Call(ann.ctx, crm, `{"name":"refund","arguments":`+arguments+`}`, client.WithCallMetadata(metadata))
		must(t, err)
		question := ann.asked(answer)
		wantPrefix(t, question.Text, "Run the tool refund for ann? "+sorted)
		must(t, question.Reply(ann.ctx, "approve"))
		ann.read(answer)
	}
	invalid := []string{"[1]", "[1,0]", "[1,1]", "[-1,1]", "[1,-1,0]", "[1,9223372036854775807]", "{", "[1,-1" + strings.Repeat(" ", 1<<20) + "]"}
	for _, steps := range invalid {
		approve(sorted, steps)
	}
	approve(`{"b":5,"a":1.0,"b":9007199254740993}`, "")
	approve(sorted, "[1,-1]")
	s.wantLedger(append(slices.Repeat([]string{"refund" + sorted}, len(invalid)+1), `refund{"b":9007199254740993,"a":1.0}`)...)
}

func TestHandlerListsToolsAndNamesTheirUse(t *testing.T) {
	t.Parallel()
	s := openShop(startGateway(t), serverKinds["stdio"](t), "--tools", "refund", "--approve", "refund=user")
	clerk := s.connect(client.Options{Identity: client.Agent("shop", "clerk", "1"), Token: s.agentToken("clerk")})
	go clerk.Serve(t.Context(), func(ctx context.Context, call *client.Call) error {
		tools, err := call.Tools(ctx, crm)
		if err != nil {
			return err
		}
		if len(tools) != 1 || !bytes.Contains(tools[0], []byte(`"name":"refund"`)) {
			return fmt.Errorf("the tools are %s", tools)
		}
		_, err = call.Tool(ctx, crm, "refund", struct{ To, Cents int }{1, 2}, client.WithToolCallID(`call "1"`))
		return err
	}, client.ServeResumable())
	ann := s.customer("ann")
	answer := ann.send(clerk.Address(), "")
	question := ann.asked(answer)
	wantPrefix(t, string(question.Data), `{"reads_note":true,"tool_call":{"arguments":{"Cents":2,"To":1},"id":"call \"1\"","name":"refund"}}`)
	must(t, question.Reply(ann.ctx, "approve"))
	_, err := answer.Text(ann.ctx)
	must(t, err)
	s.wantLedger(`refund{"To":1,"Cents":2}`)
}
