package conversation_test

import (
	"strings"
	"testing"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/task/tasktest"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

func (c *chat) state(id string, op aetherv1.CallStateOperation_OpType, key, value string) (string, *wireerr.Error) {
	r := &aetherv1.CallStateOperation{TaskId: id, Turn: c.turns[id], Op: op, Key: key, Value: []byte(value)}
	response, err := c.a.Tasks.Turns.CallState(c.t.Context(), &c.agent.Caller, r)
	var entries []string
	for _, e := range response.GetEntries() {
		entries = append(entries, e.GetKey()+"="+string(e.GetValue()))
	}
	return strings.Join(entries, " "), err
}

func (c *chat) put(id, key, value string) {
	c.t.Helper()
	_, err := c.state(id, aetherv1.CallStateOperation_OP_TYPE_PUT, key, value)
	c.want(err, "")
}

func (c *chat) wantValues(id, want string) {
	c.t.Helper()
	if got, err := c.state(id, aetherv1.CallStateOperation_OP_TYPE_LIST, "", ""); got != want || err != nil {
		c.t.Fatalf("the state is %q (%v), want %q", got, err, want)
	}
}

func TestCallStartsFromTheStateOfTheLastCompletedOne(t *testing.T) {
	tasktest.Virtual(t, func(t *testing.T) {
		c := servedChat(t, busyQueue)
		first, failed, second, asking := c.say("first"), c.say("failed"), c.say("second"), c.say("asking")
		c.starts("first")
		c.put(first, "city", "Paris")
		c.put(first, "day", "Monday")
		c.complete(first)
		c.starts("failed")
		c.put(failed, "city", "Nowhere")
		c.fail(failed)
		c.starts("second")
		c.wantValues(second, "city=Paris day=Monday")
		c.put(second, "city", "Rome")
		_, err := c.state(second, aetherv1.CallStateOperation_OP_TYPE_DELETE, "day", "")
		c.want(err, "")
		c.complete(second)

		c.starts("asking")
		c.put(asking, "seat", "aisle")
		c.ask(asking, "sure?")
		between := c.say("between")
		c.starts("between")
		c.wantValues(between, "city=Rome")
		c.put(between, "city", "Oslo")
		c.complete(between)
		c.reply(asking)
		c.starts("asking")
		c.wantValues(asking, "city=Rome seat=aisle")
		c.complete(asking)
		last, pool, other, alone := c.say("last"), c.say("pool", toChatPool), c.say("other", inContext("other")), c.say("alone", inContext(""))
		c.starts("last", "pool", "other", "alone")
		c.wantValues(last, "city=Oslo seat=aisle")
		c.wantValues(pool, "")
		c.wantValues(other, "")
		c.put(alone, "own", "1")
		c.wantValues(alone, "own=1")
		c.complete(alone)

		edit, next := c.say("edit", replacing(second)), c.say("next", inContext(""))
		c.starts("edit", "next")
		c.wantValues(edit, "city=Paris day=Monday")
		c.wantValues(next, "")
	})
}

func TestStateIsFencedAndValidated(t *testing.T) {
	tasktest.Virtual(t, func(t *testing.T) {
		const get, put = aetherv1.CallStateOperation_OP_TYPE_GET, aetherv1.CallStateOperation_OP_TYPE_PUT
		c := servedChat(t, busyQueue)
		id := c.say("call")
		c.starts("call")
		fails := func(code wireerr.Code, op aetherv1.CallStateOperation_OpType, key, value string) {
			t.Helper()
			_, err := c.state(id, op, key, value)
			c.want(err, code)
		}
		fails(wireerr.InvalidArgument, 0, "key", "")
		fails(wireerr.InvalidArgument, put, "", "")
		fails(wireerr.InvalidArgument, put, "a\x00", "")
		fails(wireerr.InvalidArgument, get, strings.Repeat("k", 257), "")
		fails(wireerr.PayloadTooLarge, put, "key", strings.Repeat("v", 1<<20+1))

		worker := c.agent
		c.agent = c.user
		fails(wireerr.TurnEnded, get, "key", "")
		c.agent = c.a.NewSession("ag::w::stranger::1")
		fails(wireerr.NotFound, get, "key", "")
		c.agent = worker
		c.ask(id, "sure?")
		c.reply(id)
		c.starts("call")
		c.turns[id]--
		fails(wireerr.TurnEnded, put, "key", "stale")
	})
}
