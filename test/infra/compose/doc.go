// Package compose tests docker-compose.yml and the image on a Docker engine. Only make test-compose runs it.
package compose
