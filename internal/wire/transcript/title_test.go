package transcript

import (
	"strings"
	"testing"

	"github.com/a2aproject/a2a-go/v2/a2a"
)

func TestTitleIsTheTextOfACutRequest(t *testing.T) {
	const text = "Read <this> \"page\"\n"
	m := a2a.NewMessage(a2a.MessageRoleUser, &a2a.Part{Content: a2a.URL("https://example.com")}, a2a.NewTextPart(text))
	mediaType, data, err := EncodeRequest(&a2a.SendMessageRequest{Message: m}, false)
	if err != nil || string(Title(mediaType, data)) != text || Title("image/png", data) != nil {
		t.Fatalf("the title of %s is %q; %v", data, Title(mediaType, data), err)
	}
	var before string
	for n := range data {
		got := string(Title(mediaType, data[:n]))
		if !strings.HasPrefix(text, got) || len(got) < len(before) {
			t.Errorf("the title of %s is %q", data[:n], got)
		}
		before = got
	}
}
