package config

import (
	"errors"
	"net/url"
	"path/filepath"
	"slices"
	"strings"

	"github.com/aether-gateway/gateway/internal/base/input"
)

const schemeFile = "file"

// namesDirectory reports whether a key that accepts a directory has one as its value.
func namesDirectory(s string, schemes []string) bool {
	return slices.Contains(schemes, schemeFile) && (!strings.Contains(s, "://") || strings.HasPrefix(s, schemeFile+"://"))
}

// parseDirectoryURL returns an absolute path or a file URL as a file URL.
func parseDirectoryURL(s string) (string, error) {
	path := input.Path(s)
	if u, err := url.Parse(s); err == nil && u.Scheme == schemeFile && u.Host+u.RawQuery+u.Fragment == "" {
		path = u.Path
	}
	if !filepath.IsAbs(path) {
		return "", errors.New("is neither an absolute path nor a URL; expected /DIRECTORY, file:///DIRECTORY or s3://BUCKET")
	}
	hasComment := strings.Contains(s, " #") || strings.Contains(s, "\t#")
	if hasComment && !input.Exists(path) {
		return "", errors.New("ends in a comment, which would be part of the directory's name; put the comment on a line of its own")
	}
	return (&url.URL{Scheme: schemeFile, Path: path}).String(), nil
}
