// Package publicsdk tests the built gateway with the Python SDK of the public Aether project.
package publicsdk
