package auth

import (
	"crypto/sha256"
	"crypto/x509"
	"encoding/hex"
	"fmt"

	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// maxCertificates is the maximum number of entries in the table.
const maxCertificates = 1000

// CertificateEntry maps a client certificate to an identity. Exactly one of Subject, DNS, URI
// and Email is set. It must match the certificate exactly; there are no patterns.
type CertificateEntry struct {
	// Subject is the whole distinguished name in the order of RFC 2253, such as
	// "CN=worker,O=Acme".
	Subject string
	// DNS, URI and Email are subject alternative names.
	DNS, URI, Email string
	// Claims describe the identity. Only Kind, Workspaces, Impl, Spec, User and Roles apply.
	Claims Claims
}

// Certificates is the table of client certificates. It is immutable and safe for concurrent
// use. A nil or empty table accepts no certificate.
type Certificates struct {
	verify func([]*x509.Certificate) error
	claims []Claims
	byName map[certificateName]int // index into claims
}

// certificateName is a certificate's subject or one of its alternative names.
type certificateName struct{ field, value string }

const (
	fieldSubject = "subject"
	fieldDNS     = "dns"
	fieldURI     = "uri"
	fieldEmail   = "email"
)

// NewCertificates builds the table. verify, which may be nil, checks a certificate chain
// against the current CAs, because a CA may have been removed since the handshake. An invalid
// or duplicate entry returns an error that wraps ErrCertificates.
func NewCertificates(verify func([]*x509.Certificate) error, entries ...CertificateEntry) (*Certificates, error) {
	if len(entries) > maxCertificates {
		return nil, fmt.Errorf("%w: the table holds at most %d entries", ErrCertificates, maxCertificates)
	}
	t := &Certificates{verify: verify, byName: make(map[certificateName]int, len(entries))}
	for i, e := range entries {
		name, err := e.name()
		if err == nil {
			err = e.Claims.check()
		}
		if _, duplicate := t.byName[name]; err == nil && duplicate {
			err = fmt.Errorf("another entry has the same %s", name.field)
		}
		if err != nil {
			return nil, fmt.Errorf("%w: entry %d: %w", ErrCertificates, i+1, err)
		}
		t.byName[name] = i
		t.claims = append(t.claims, e.Claims)
	}
	return t, nil
}

func (e *CertificateEntry) name() (certificateName, error) {
	var name certificateName
	for _, n := range []certificateName{{fieldSubject, e.Subject}, {fieldDNS, e.DNS}, {fieldURI, e.URI}, {fieldEmail, e.Email}} {
		if n.value == "" {
			continue
		}
		if name.value != "" {
			return name, fmt.Errorf("it identifies a certificate by both %s and %s; set only one", name.field, n.field)
		}
		name = n
	}
	if name.value == "" {
		return name, fmt.Errorf("it identifies no certificate: set one of subject, dns, uri, email")
	}
	return name, nil
}

// credential returns the credential of a verified chain. If several entries match, the first
// one applies.
func (t *Certificates) credential(v *Verifier, chain []*x509.Certificate) (*Credential, error) {
	cert := chain[0]
	found := -1
	try := func(field, value string) {
		if i, ok := t.byName[certificateName{field, value}]; ok && (found < 0 || i < found) {
			found = i
		}
	}
	if t != nil {
		try(fieldSubject, cert.Subject.String())
		for _, n := range cert.DNSNames {
			try(fieldDNS, n)
		}
		for _, u := range cert.URIs {
			try(fieldURI, u.String())
		}
		for _, m := range cert.EmailAddresses {
			try(fieldEmail, m)
		}
	}
	if found < 0 {
		return nil, ErrCertificate
	}
	// The connection may be much older than this call, so repeat the handshake's checks.
	switch now := v.clock(); {
	case !now.Before(cert.NotAfter):
		return nil, fmt.Errorf("%w: it has "+wireerr.PhraseExpired, ErrCertificate)
	case now.Before(cert.NotBefore):
		return nil, fmt.Errorf("%w: it is not valid yet", ErrCertificate)
	case t.verify != nil && t.verify(chain) != nil:
		return nil, fmt.Errorf("%w: the gateway does not trust its CA", ErrCertificate)
	}
	claims := t.claims[found]
	claims.Subject, claims.ID = cert.Subject.String(), cert.SerialNumber.Text(16)
	claims.IssuedAt, claims.NotBefore, claims.ExpiresAt = cert.NotBefore, cert.NotBefore, cert.NotAfter
	c := v.issuedCredential(&claims, TypeCertificate)
	sum := sha256.Sum256(cert.Raw)
	c.Fingerprint = hex.EncodeToString(sum[:])
	if t.verify != nil {
		c.trusted = func() bool { return t.verify(chain) == nil }
	}
	return c, nil
}
