package schedule

import (
	"archive/zip"
	_ "embed" // for zoneArchive
	"io/fs"
	"strings"
	"time"
)

//go:embed zones.zip
var zoneArchive string

// Zones has IANA's time zones, and their version as its comment. CONTRIBUTING.md says how to renew it.
var Zones, _ = zip.NewReader(strings.NewReader(zoneArchive), int64(len(zoneArchive)))

// loadZone ignores the case of a name. Unlike [time.LoadLocation], it prefers [Zones] to the host's, which may be old.
func loadZone(name string) (*time.Location, error) {
	for _, file := range Zones.File {
		if strings.EqualFold(file.Name, name) {
			data, _ := fs.ReadFile(Zones, file.Name) // missing data fails to load
			return time.LoadLocationFromTZData(file.Name, data)
		}
	}
	return time.LoadLocation(name)
}
