//go:build integration

package cli

import "testing"

func TestOrdinaryTextPrintsAsItIs(t *testing.T) {
	t.Parallel()
	for name, text := range map[string]string{
		"family":             "👨\u200d👩\u200d👧",
		"rainbow flag":       "🏳\ufe0f\u200d🌈",
		"flag of Scotland":   "🏴\U000e0067\U000e0062\U000e0073\U000e0063\U000e0074\U000e007f",
		"recent emoji":       "\U0001fae9",
		"Persian":            "می\u200cخواهم PDF\u200cها",
		"Arabic end of ayah": "\u06dd١٢",
		"Hindi":              "क्\u200dष",
		"Thai":               "สวัสดี\u200bครับ",
		"Japanese":           "山田\u3000太郎",
		"French":             "10\u00a0€\u202f!",
	} {
		if got := printable(text); got != text {
			t.Errorf("%s on one line: %+q", name, got)
		}
		if got := withoutControls(text); got != text {
			t.Errorf("%s as output: %+q", name, got)
		}
	}
}

func TestTextCannotControlTheTerminalOrDisguiseAName(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"a\x1b[31m\r\nb\u202e\tc": `a\x1b[31m\r` + "\n" + `b\u202e c`,
		"س\u202eل\u2066م\u009b":   `س\u202eل\u2066م\u009b`,
		"ad\u200dmin\u200b":       `ad\u200dmin\u200b`,
		"\u200d\u200d":            `\u200d\u200d`,
		"a\U000e0067\u2028":       `a\U000e0067\u2028`,
	} {
		if got := lines(text); got != want {
			t.Errorf("%+q: %+q, want %+q", text, got, want)
		}
	}
	if got := withoutControls("a\x1b\u202e\u2067\n\tb"); got != "a\ufffd\ufffd\ufffd\n\tb" {
		t.Errorf("as output: %+q", got)
	}
}
