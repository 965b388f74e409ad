package admin

import (
	"unicode"
	"unicode/utf8"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
)

// checkVisible rejects new names that contain control or format characters, such as direction
// overrides, because two such names can look alike. Its arguments alternate between field and
// value. Existing names are not checked, so that an operator can remove them.
func checkVisible(texts ...string) error {
	for i := 0; i+1 < len(texts); i += 2 {
		for _, r := range texts[i+1] {
			if r == utf8.RuneError || !unicode.IsPrint(r) {
				return status.Errorf(codes.InvalidArgument, "%s contains an invisible character, which is not allowed: %.64q", texts[i], texts[i+1])
			}
		}
	}
	return nil
}

// checkAllVisible is checkVisible for a list.
func checkAllVisible(field string, list []string) error {
	for _, text := range list {
		if err := checkVisible(field, text); err != nil {
			return err
		}
	}
	return nil
}
