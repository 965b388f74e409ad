package search

import (
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

func TestWords(t *testing.T) {
	for text, want := range map[string]string{
		"Refund ORD-4711, ann@example.com!": "refund ord 4711 ann example com",
		"STRASSE Straße Mu\u0308ller":       "strasse strasse müller",
		"订单４７１１のキー7":                        "订 单 4711 の キ ー 7",
		"नमस्ते दुनिया":                     "नमस्ते दुनिया",
		"\"a\" OR b* ❤\ufe0fc\x00d\xffe":    "a or b c d e",
	} {
		var found []string
		for _, word := range words(normalise(text)) {
			found = append(found, word.text)
		}
		if got := strings.Join(found, " "); got != want {
			t.Errorf("%q has the words %q, want %q", text, got, want)
		}
	}
}

func TestTermsKeepTheirStoredForm(t *testing.T) {
	// The control is: printf abc | openssl dgst -sha256 -binary | base32
	if got := Terms("ABC abc", strings.Repeat(" ", maxText)+"beyond"); !slices.Equal(got, []string{"xj4bnp4pah"}) {
		t.Errorf("got %q", got)
	}
}

func finds(query string, texts ...string) bool {
	terms, _ := (&Index{}).Query(query)
	stored := Terms(texts...)
	return !slices.ContainsFunc(terms, func(term string) bool { return !slices.Contains(stored, term) })
}

func TestOtherSpellingsFindAText(t *testing.T) {
	for _, c := range []struct{ text, found, missed string }{
		{"Frau Müller", "muller|MÜLLER|Mueller|Mu\u0308ller", "mull|miller"},
		{"Joerg Schroeder is a poet", "Jörg|schröder", "pot"},
		{"call 0171 555 0199 about 47 11 and 12345.67", "01715550199|5550199|0171-555-0199", "4711|1234567"},
		{"Jose Nunez", "José|núñez jose", "josef"},
		{"Søren Łukasz İpek Yıldız Nguyễn Đặng Σοφία", "soren|soeren|lukasz|ipek|YILDIZ|nguyen dang|σοφια", "sren"},
		{"O’Brien sent a follow up e-mail", "o'brien|obrien|brien|follow-up|email", "senta"},
		{"ORD4714", "4714|ORD-4714|ord 4714|#4714|ord_4714|ORD‑4714|４７１４", "471|14|INV-4714"},
		{"ORD-4714, order #55 and SKU 77", "ORD4714|order#55|SKU-77|sku77|4714,55", "ORD-55|4714-55"},
		{"AB12CD34 for 88.42", "ab12cd34|AB-12-CD-34|88.42|88,42", "8842|42.88|AB34"},
		{"INV-2025-001 was paid in 2026", "INV-2025-001|inv/2025/001|2025-001|INV2025001|inv 2026 001", "INV-2026-001|2026-001|INV2026"},
		{"parcel 1Z-999-AA1 of 3", "1Z999AA1|1z-999-aa1", "1Z999AA2|1Z999AA13"},
		{"parcel 1Z999AA1", "1Z-999-AA1|1z999aa1", "1Z-999-AA2|999"},
		{"1Z 999 AA1 01 2345 6784 or AB-12-34-56", "1Z999AA10123456784|AB123456", "AB123457"},
		{"INV-2026-002 and PO-2026-001", "PO-2026-001|INV-2026", "INV-2026-001"},
		{"ann@example.com, bob@example.org", "ann@example.com|example.org", "ann@example.org"},
		{"Delivery_9931.pdf", "9931|delivery-9931|Delivery_9931.PDF", "9931.doc"},
		{"49bc220cf56a3831", "49BC220CF56A3831", "3831"},
		{"订单号是4711 कुल", "订单4711|कुल", "कल"},
		{"الطلب ٤٧١٦ و ORD-۱۲۳ और ९०, 58", "4716|٤٧١٦|۴۷۱۶|ord123|90|٥٨", "471|4717"},
		{"ฉันต้องการคืนเงินสำหรับiPhone๑๕ครับ", "คืนเงิน|ต้องการ|สำหรับ|ฉัน เงิน|iphone|15|iPhone15", "เงินคืน|การเงิน|คน"},
		{"ຂ້ອຍຕ້ອງການເງິນຄືນ ខ្ញុំចង់បានលុយវិញ", "ເງິນ|លុយ", "ຄືນເງິນ"},
		{"这个款式不好，请退回", "款式|退回|退|退 款|款式不好", "退款|好请"},
		{"返金をお願いします 환불 요청합니다", "返金|お願い|환불요청|요청", "金返|불환"},
	} {
		for queries, want := range map[string]bool{c.found: true, c.missed: false} {
			for query := range strings.SplitSeq(queries, "|") {
				if finds(query, c.text) != want {
					t.Errorf("%q finds %q: %v", query, c.text, !want)
				}
			}
		}
	}
}

func TestTheEndOfALongChineseTextIsFound(t *testing.T) {
	var text strings.Builder
	for random := rand.New(rand.NewPCG(1, 1)); text.Len() < maxText-10; {
		text.WriteRune('一' + random.Int32N(1500))
	}
	if !finds("退款", text.String()+"退款") || finds("款退", text.String()+"退款") {
		t.Error("the last pair is not in the index, or its order does not count")
	}
}

func TestAnEntryHasItsWordsAsTheyAreWritten(t *testing.T) {
	stored := Terms("MÜLLER AB12CD34 ٤٧١٦ คืนเงิน 退款")
	for _, term := range termsOf([]span{{text: "müller"}, {text: "ab12cd34"}, {text: "٤٧١٦"}, {text: "คืนเงิน"}, {text: "退"}}, maxTerms) {
		if !slices.Contains(stored, term) {
			t.Errorf("%q lacks %s", stored, term)
		}
	}
}

// marked returns an excerpt with bars around its matches.
func marked(query string, texts ...string) string { return strings.Join(excerpt(texts, query), "|") }

func TestExcerptsMarkTheMatches(t *testing.T) {
	long := strings.Repeat("é", 100)
	texts := []string{"Müller asks about INV-2026-001-B today", long + " ORD4714 " + long}
	for query, want := range map[string]string{
		"inv/2026/001/b muller": "|Müller| asks about |INV-2026-001-B| today",
		"4714 today":            "Müller asks about INV-2026-001-B |today| · …" + long[:48] + " |ORD4714| " + long[:48] + "…",
		"absent":                "",
	} {
		if got := marked(query, texts...); got != want {
			t.Errorf("%s: got %q, want %q", query, got, want)
		}
	}
}

func TestSearchHidesTheSignaturesOfCallbacks(t *testing.T) {
	const link, signature = "https://shop.example/x-0123456789ab.0123456789abcdef01234567.", "beef1234"
	texts := textsOf(&aetherv1.ConversationEntry{
		Task: &aetherv1.TaskInfo{Status: aetherv1.TaskStatus_TASK_STATUS_COMPLETED},
		Events: []*aetherv1.StoredEvent{
			{Kind: aetherv1.StoredEvent_KIND_TEXT, Data: []byte(link)},
			{Kind: aetherv1.StoredEvent_KIND_STATUS, Data: []byte(link + signature + " question")},
			{Kind: aetherv1.StoredEvent_KIND_TEXT, Data: []byte(signature + " output")},
		},
	}, "")
	if got := marked("question output", texts...); strings.Count(got, "xxxxxxxx |") != 2 || finds("1234", texts...) {
		t.Errorf("the signature shows: %s", got)
	}
}

func FuzzQuery(f *testing.F) {
	f.Add("ORD-4711 %_' \"NEAR(\" 订单")
	form, index := regexp.MustCompile(`^[a-z2-7]{10}( [a-z2-7]{10}){0,31}$`), &Index{}
	f.Fuzz(func(t *testing.T, query string) {
		if terms, err := index.Query(query); err == nil && query != "" && !form.MatchString(strings.Join(terms, " ")) {
			t.Errorf("%q has the terms %q", query, terms)
		}
		if _, err := index.Query(query); err == nil && !finds(query, query) {
			t.Errorf("%q does not find itself", query)
		}
		if terms, _ := index.Query(query); len(terms) > 0 && len(excerpt([]string{query}, query)) < 3 {
			t.Errorf("%q has no match in its own excerpt", query)
		}
		if got := marked(query, query); !utf8.ValidString(got) {
			t.Errorf("%q has the excerpt %q", query, got)
		}
	})
}

func TestAnExcerptHasItsMatchAtAnyPlace(t *testing.T) {
	for query, text := range map[string]string{
		"inv/2026/001": "INV-2026-001", "mueller": "MÜLLER", "schröder": "Schroeder", "aarhus": "Århus", "01715550199": "0171 555 0199",
		"1Z999AA10123456784": "1Z 999 AA1 01 2345 6784", "1Z-999-AA1": "1Z999AA1",
		"strasse": "Straße", "4716": "٤٧١٦", "退款": "退款", "คืนเงิน": "คืน เงิน", "환불": "환불",
	} {
		for before := range 70 {
			if got := marked(query, strings.Repeat("word, ", before)+text+", more"); !strings.Contains(got, "|"+text+"|") {
				t.Fatalf("after %d words, %s has the excerpt %q", before, query, got)
			}
		}
	}
}

var longAnswer = strings.Repeat("The parcel ORD-4711 left Köln on 12 May. ", 1450) + "We have paid the refund."

// Allocations stand for the work, because they do not depend on the machine.
func TestAnExcerptDoesNotSpellItsWholeText(t *testing.T) {
	whole := testing.AllocsPerRun(1, func() { Terms(longAnswer) })
	if got := testing.AllocsPerRun(1, func() { marked("refund", longAnswer) }); got > whole/20 {
		t.Errorf("an excerpt takes %.0f allocations, and the whole entry %.0f", got, whole)
	}
}

func BenchmarkExcerpt(b *testing.B) {
	b.Run("baseline: the whole entry", func(b *testing.B) {
		for b.Loop() {
			Terms(longAnswer)
		}
	})
	b.Run("a match at the end", func(b *testing.B) {
		for b.Loop() {
			marked("refund", longAnswer)
		}
	})
}
