package journalid

import "testing"

func TestIDsOfReleasedSDKsKeepTheirMeaning(t *testing.T) {
	type meaning struct {
		step, child, keyed, callback, messages bool
		position                               int
	}
	for id, want := range map[string]meaning{
		"step:child:key a#0":  {step: true},
		"child:0f3a#1":        {child: true},
		"child:key order#0":   {child: true, keyed: true},
		"read:child:0f3a#1#0": {},
		"callback:paid#0":     {callback: true},
		"callback":            {},
		"messages:0#0":        {messages: true},
		"messages:12#3":       {messages: true, position: 12},
		"messages:-1#0":       {},
		"messages:12":         {},
		"":                    {},
	} {
		got := meaning{step: IsStep(id), child: IsChild(id), keyed: IsKeyedChild(id), callback: IsCallback(id)}
		if position, ok := MessagesPosition(id); ok {
			got.messages, got.position = true, position
		}
		if got != want {
			t.Errorf("%q means %+v, want %+v", id, got, want)
		}
	}
}
