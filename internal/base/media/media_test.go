package media_test

import (
	"bytes"
	"encoding/base64"
	"net/url"
	"testing"

	"github.com/aether-gateway/gateway/internal/base/media"
)

func FuzzDataURL(f *testing.F) {
	for _, seed := range []string{"", "\xfb\xff", "M\xfcller;12,50 +", "data:", "data:;base64,%", "data:,"} {
		f.Add([]byte(seed))
	}
	f.Fuzz(func(t *testing.T, content []byte) {
		_, _, _ = media.DecodeDataURL(string(content)) // it must not panic
		for _, end := range []string{
			"," + url.PathEscape(string(content)),
			";base64," + base64.StdEncoding.EncodeToString(content),
			";BASE64," + base64.RawURLEncoding.EncodeToString(content),
		} {
			mediaType, data, err := media.DecodeDataURL("data:text/csv;charset=koi8-r" + end)
			if err != nil || mediaType != "text/csv;charset=koi8-r" || !bytes.Equal(data, content) {
				t.Errorf("%q gives %q, %q, %v", end, mediaType, data, err)
			}
		}
	})
}
