package wireerr

import "testing"

func TestPhrasesAreThoseOfTheReleases(t *testing.T) {
	t.Parallel()
	for phrase, released := range map[string]string{
		PhraseStorageQuota:  "bytes in its storage quota",
		PhraseNoMembership:  "no membership",
		PhraseNeedsOperator: "kind operator",
		PhraseRevoked:       "revoked",
		PhraseExpired:       "expired",
		PhraseNoProvider:    "identity provider",
		PhraseOtherAudience: "another audience",
	} {
		if phrase != released {
			t.Errorf("%q has become %q", released, phrase)
		}
	}
}
