// Package compose tests docker-compose.yml and the image on a Docker engine. Its tests have the
// build tag release, and `make release-check PART=compose` runs them.
package compose
