// Package power simulates power failures of one server and of the services of docker-compose.yml.
// Its tests have the build tag release, and `make release-check PART=power` runs them.
//
// All data is on an ext4 image. A cut kills the servers, copies the image without syncing it, and starts
// them on the copy. That loses the page cache. It does not tear a sector, or lose a disk's own cache.
//
// The tests run in their own mount, network and process namespaces, and change no setting of the machine.
package power
