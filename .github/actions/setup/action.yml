name: Set up
description: Installs Go, Node and micromamba for the make targets
runs:
  using: composite
  steps:
    # In a container, the checkout belongs to another user.
    - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      shell: sh
    - uses: actions/setup-go@v6
      with:
        go-version: "1.26"
        check-latest: true
        # All jobs would share the cache of the first to finish, which compiles least.
        cache: false
    - uses: actions/setup-node@v6
      with:
        node-version: 20
    # The scripts fetch SeaweedFS, Helm, Syft and Docker Compose with it.
    - uses: mamba-org/setup-micromamba@v2
      with:
        init-shell: none
