package config

import (
	"errors"
	"fmt"
	"net/url"
	"strings"
	"unicode"

	"github.com/aether-gateway/gateway/internal/base/input"
)

// maxPassword bounds a password file. A larger file is probably the wrong one.
const maxPassword = 4096

// readPasswords inserts the passwords from password files into their URLs. It skips the keys that
// already have a problem in found.
func (c *Config) readPasswords(found Problems) Problems {
	var ps Problems
	for i := range table {
		k := &table[i]
		if k.PasswordOf == "" || !k.hasEffect(c.Mode) || found.about(k.Name) || found.about(k.PasswordOf) {
			continue
		}
		path := *k.field(c).(*string)
		if path == "" {
			continue
		}
		target := byName[k.PasswordOf]
		if c.isEmpty(target) {
			if !c.requires(target) { // otherwise check reports the missing URL
				ps = append(ps, Problem{Key: k.Name, Source: c.sources[k.Name], Text: "is set, but " + target.Name + " is not"})
			}
			continue
		}
		if err := c.readPassword(path, target); err != nil {
			ps = append(ps, Problem{Key: k.Name, Source: c.sources[k.Name], Text: oneLine(err)})
		}
	}
	return ps
}

// readPassword puts the password of a file into the URLs of a key.
func (c *Config) readPassword(path string, k *Key) error {
	raw, err := input.ReadFile(path, maxPassword)
	if _, large := errors.AsType[*input.TooLargeError](err); large {
		return fmt.Errorf("%s is larger than %d bytes, too large for a password", path, maxPassword)
	} else if err != nil {
		return input.SecretError(err)
	}
	password, err := parsePassword(raw)
	if err != nil {
		return fmt.Errorf("%s %w", path, err)
	}
	err = setPassword(k, k.field(c), password)
	if err == nil && k.Name == "postgres.url" {
		err = c.shareDatabasePassword(password)
	}
	return err
}

// parsePassword returns the password in a file. Its errors repeat none of it.
func parsePassword(raw []byte) (string, error) {
	password, err := input.Value(raw)
	switch {
	case err != nil:
		return "", fmt.Errorf("cannot be read: %w", err)
	case password == "":
		return "", errors.New("is empty")
	case strings.ContainsFunc(password, unicode.IsControl):
		return "", errors.New("contains more than one line, or control characters")
	}
	return password, nil
}

// setPassword inserts a password into a URL, or into each URL of a list.
func setPassword(k *Key, field any, password string) error {
	list := []*string{}
	switch v := field.(type) {
	case *string:
		list = append(list, v)
	case *[]string:
		for i := range *v {
			list = append(list, &(*v)[i])
		}
	}
	for _, text := range list {
		u, err := ParseURL(*text) // assign has already validated it
		if err != nil {
			return errors.New(k.Name + " is not a URL")
		}
		if _, has := u.User.Password(); has {
			return fmt.Errorf("is set, but %s also contains a password: set only one", k.Name)
		}
		name := u.User.Username()
		if name == "" && k.Schemes[0] != schemeRedis { // Redis has a default user
			return fmt.Errorf("is set, but %s has no user name", k.Name)
		}
		u.User = url.UserPassword(name, password)
		*text = u.String()
	}
	return nil
}
