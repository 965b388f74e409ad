package wireerr

// These phrases distinguish errors with the same code, so that a reader can add advice. The reader has only the text,
// which comes from the store or from a gateway of another release. So none may change.
const (
	PhraseStorageQuota  = "bytes in its storage quota" // a write that the workspace's storage quota rejects
	PhraseNoMembership  = "no membership"              // a user outside the workspace
	PhraseNeedsOperator = "kind operator"              // an operator's request with another kind of credential
	PhraseRevoked       = "revoked"                    // a revoked credential
	PhraseExpired       = "expired"                    // an expired credential
	PhraseNoProvider    = "identity provider"          // a token whose issuer is not configured
	PhraseOtherAudience = "another audience"           // a token that is not meant for the gateway
)
