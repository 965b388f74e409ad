//go:build !unix

package sqlitefile

import (
	"fmt"
	"os"
)

// fileFacts returns the time at which a marker was written, because this system has no ctime.
func fileFacts(_, marker string) (string, error) {
	info, err := os.Stat(marker)
	if err != nil {
		return "", err
	}
	return fmt.Sprint(info.ModTime().UnixNano()), nil
}
