// Package compose tests docker-compose.yml and the image on a Docker engine. Its tests have the
// build tag compose, which make test-compose sets.
package compose
