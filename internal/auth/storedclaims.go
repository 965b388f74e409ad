package auth

import "time"

// FormatClaims encodes claims as a JSON object, to be stored with a credential such as an API
// key. It omits the fields that only a token has: id, issuer, audience and times. It returns
// ErrClaims if the claims describe no valid identity.
func FormatClaims(c Claims) (string, error) {
	if err := c.check(); err != nil {
		return "", err
	}
	c.ID, c.Issuer, c.Audience = "", "", nil
	c.IssuedAt, c.NotBefore, c.ExpiresAt = time.Time{}, time.Time{}, time.Time{}
	if c.Subject == "" {
		c.Subject = c.defaultSubject()
	}
	text, err := c.encode()
	return string(text), err
}

// ParseClaims decodes the output of FormatClaims. Errors wrap ErrClaims.
func ParseClaims(text string) (Claims, error) {
	c, err := parseClaims([]byte(text))
	if err == nil {
		err = c.check()
	}
	if err != nil {
		return Claims{}, err
	}
	return c, nil
}
