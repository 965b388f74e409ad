package main

import (
	"context"
	"fmt"
	"os/exec"
	"path/filepath"
	"strings"
)

// commitPrefix starts the name of a system that the flag -commits has added.
const commitPrefix = "commit-"

// buildCommit returns the tree in which release.sh has built a commit's gateway, and any further parts.
func buildCommit(ctx context.Context, commit string, parts ...string) (string, error) {
	root, err := productDir(ctx)
	if err != nil {
		return "", err
	}
	tree, err := goOutput(exec.CommandContext(ctx, filepath.Join(root, "bench", "release.sh"), append([]string{commit}, parts...)...))
	if err != nil {
		return "", fmt.Errorf("build commit %s from the git history: %w", commit, err)
	}
	return tree, nil
}

// buildCommits builds the systems of the flag -commits. Each has its own gateway and Python SDK, but today's Go SDK.
func (s *site) buildCommits(ctx context.Context) (err error) {
	s.trees = map[string]string{}
	for _, commit := range s.options.commits {
		s.trees[commitPrefix+commit], err = buildCommit(ctx, commit)
		if err != nil {
			return err
		}
	}
	return nil
}

// otherVersion returns the title of a system that is another version of the gateway.
func otherVersion(system string) (title string, ok bool) {
	if system == nameRelease {
		return releaseVersion, true
	}
	return strings.CutPrefix(system, commitPrefix)
}
