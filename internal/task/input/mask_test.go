package input

import (
	"strings"
	"testing"
)

func TestMaskHidesEachKindOfTokenInAnyPieces(t *testing.T) {
	var tokens Tokens
	tokens.key.Store(new("secret"))
	for _, repeats := range []bool{false, true} {
		token, err := tokens.Sign(t.Context(), Callback{CallID: "01a22a5c-9c41-7b07-8f3e-52d6c1e07a94", List: ListOf("payment"), Repeats: repeats})
		if err != nil {
			t.Fatal(err)
		}
		text := strings.Repeat("Pay at "+Path+token+". ", 2)
		want := strings.ReplaceAll(text, token[len(token)-40:], strings.Repeat("x", 40))
		for size := 1; size <= len(text); size++ {
			mask, got := StreamMask{}, []byte{}
			for at := 0; at < len(text); at += size {
				got = append(got, mask.Next("", []byte(text[at:min(at+size, len(text))]))...)
			}
			if string(got) != want {
				t.Fatalf("in pieces of %d bytes: %s", size, got)
			}
		}
	}
}
