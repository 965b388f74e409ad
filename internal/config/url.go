package config

import (
	"errors"
	"fmt"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// These schemes have additional checks.
const (
	schemePostgres = "postgres"
	schemeRedis    = "redis"
)

// parseURL checks a service's URL. Its errors never contain the value, not even
// a part of it that could belong to a password.
func parseURL(s string, schemes []string) (string, error) {
	s = urlKeywords(strings.TrimSpace(s))
	if namesDirectory(s, schemes) {
		return parseDirectoryURL(s)
	}
	accepted := strings.Join(schemes, ":// or ")
	if _, hosts, _ := cutHosts(s); strings.Contains(hosts, ",") && schemes[0] != schemePostgres {
		return "", errors.New("has several hosts; specify one, such as a DNS name or load balancer that reaches the active server")
	}
	u, err := ParseURL(s)
	if err != nil || mayHaveCutPassword(s) && strings.HasSuffix(u.Host, ":") {
		return "", fmt.Errorf("is not a URL (not shown, it may contain a password); expected %s, with special characters in the password escaped with %%", urlForm(schemes[0]))
	}
	if !slices.Contains(schemes, u.Scheme) {
		if u.Scheme == "" || u.Host == "" {
			return "", fmt.Errorf("does not begin with %s://", accepted)
		}
		return "", fmt.Errorf("begins with %s://; expected %s://", u.Scheme, accepted)
	}
	if err := checkHost(u); err != nil {
		return "", err
	}
	switch schemes[0] {
	case schemePostgres:
		err = checkPostgres(u)
	case schemeRedis:
		err = checkRedis(u)
	}
	if err != nil {
		return "", err
	}
	return s, nil
}

var keywordParameter = regexp.MustCompile(`[?&](sslmode|target_session_attrs|skip_verify)=[A-Za-z-]+`)

// urlKeywords applies [Keyword] to a URL's scheme, and to the parameters that take a keyword.
func urlKeywords(s string) string {
	before, hosts, after := cutHosts(s)
	if scheme, user, ok := strings.Cut(before, "://"); ok {
		before = Keyword(scheme) + "://" + user
	}
	return before + hosts + keywordParameter.ReplaceAllStringFunc(after, Keyword)
}

// cutHosts splits a URL around its hosts. A comma in a password comes before the last @.
func cutHosts(s string) (before, hosts, after string) {
	_, rest, _ := strings.Cut(s, "://")
	end := len(s)
	if i := strings.IndexAny(rest, "/?#"); i >= 0 {
		end -= len(rest) - i
	}
	begin := len(s) - len(rest)
	begin += strings.LastIndexByte(s[begin:end], '@') + 1
	return s[:begin], s[begin:end], s[end:]
}

// mayHaveCutPassword reports whether a URL may have a password with an unescaped /, ? or #. A parser
// takes the rest of such a password for the path, as in s3://KEY:/SECRET@BUCKET.
func mayHaveCutPassword(s string) bool {
	before, hosts, after := cutHosts(s)
	_, authority, _ := strings.Cut(before+hosts, "://")
	return strings.Contains(authority, ":") && strings.Contains(after, "@")
}

// ParseURL is [url.Parse] for URLs that may list several hosts, as those of PostgreSQL do. The
// result's Host holds the whole list.
func ParseURL(s string) (u *url.URL, err error) {
	before, hosts, after := cutHosts(s)
	if !strings.Contains(hosts, ",") {
		return url.Parse(s)
	}
	for host := range strings.SplitSeq(hosts, ",") {
		if u, err = url.Parse(before + host + after); err != nil {
			return nil, err
		}
	}
	u.Host = hosts
	return u, nil
}

func checkHost(u *url.URL) error {
	for host := range strings.SplitSeq(u.Host, ",") {
		one := url.URL{Host: host}
		switch {
		case u.Opaque != "", one.Hostname() == "" && u.Query().Get("host") == "":
			return errors.New("has no host")
		case u.Fragment != "":
			return errors.New("contains a #, which would cut off the rest; in a password write %23")
		}
		if err := checkPort(one.Port()); err != nil {
			return err
		}
	}
	return nil
}

func checkPort(port string) error {
	if port == "" {
		return nil
	}
	if n, err := strconv.ParseUint(port, 10, 16); err != nil || n == 0 {
		return errors.New("has a port outside 1 to 65535")
	}
	return nil
}

var sslModes = []string{"disable", "allow", "prefer", "require", "verify-ca", "verify-full"}

// checkPostgres checks the parameters that are often wrong; package postgres
// knows the others.
func checkPostgres(u *url.URL) error {
	query, err := url.ParseQuery(u.RawQuery)
	if err != nil {
		return errors.New("has malformed parameters")
	}
	if mode := query.Get("sslmode"); query.Has("sslmode") && !slices.Contains(sslModes, mode) {
		return fmt.Errorf("has an unknown sslmode; expected one of %s", strings.Join(sslModes, ", "))
	}
	for port := range strings.SplitSeq(query.Get("port"), ",") {
		if err := checkPort(port); err != nil {
			return err
		}
	}
	return nil
}

// redisParameters are the query parameters allowed in a Redis URL. The gateway sets the Redis
// client's other options itself.
var redisParameters = []string{"db", "skip_verify"}

func checkRedis(u *url.URL) error {
	query, err := url.ParseQuery(u.RawQuery)
	if err != nil {
		return errors.New("has malformed parameters")
	}
	for name := range query {
		if !slices.Contains(redisParameters, name) {
			return fmt.Errorf("has an unknown parameter; the supported ones are %s", strings.Join(redisParameters, " and "))
		}
	}
	for _, number := range []string{strings.TrimPrefix(u.Path, "/"), query.Get("db")} {
		if number == "" {
			continue
		}
		if _, err := strconv.ParseUint(number, 10, 16); err != nil {
			return errors.New("must end with a database number, such as /0, or have no path")
		}
	}
	return nil
}

// urlForm returns the syntax of a scheme's URLs, for error messages.
func urlForm(scheme string) string {
	switch scheme {
	case schemeRedis:
		return "redis://[USER:PASSWORD@]HOST:PORT[/DB]"
	case "s3":
		return "s3://[KEY:SECRET@]BUCKET[/PREFIX]"
	}
	return scheme + "://USER:PASSWORD@HOST:PORT/NAME"
}

const redacted = "***"

// RedactURL returns the URL with its secrets redacted. It hides an unparsable URL completely.
func RedactURL(s string) string {
	if s == "" {
		return ""
	}
	u, err := ParseURL(s)
	if err != nil || mayHaveCutPassword(s) || u.Opaque != "" || u.Host == "" && u.User == nil && !strings.HasPrefix(u.Path, "/") {
		return "(unreadable, not shown)"
	}
	user := ""
	if u.User != nil {
		user = url.PathEscape(u.User.Username())
		if _, has := u.User.Password(); has {
			user += ":" + redacted
		}
		user += "@"
	}
	query := ""
	if u.RawQuery != "" {
		// Any parameter may hold a password, so only the values of known ones are shown.
		keys := make([]string, 0, 4)
		for _, pair := range strings.Split(u.RawQuery, "&") {
			k, v, _ := strings.Cut(pair, "=")
			switch k {
			case "sslmode", "host", "port", "application_name", "connect_timeout", "search_path", "target_session_attrs", "pool_max_conns", "region":
			default:
				v = redacted
			}
			keys = append(keys, k+"="+v)
		}
		query = "?" + strings.Join(keys, "&")
	}
	return u.Scheme + "://" + user + u.Host + u.EscapedPath() + query
}
