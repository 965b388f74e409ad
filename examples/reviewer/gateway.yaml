hooks:
  # Each installation of the GitHub app has a workspace, and each repository a coordinator.
  - name: github
    scheme: github
    secret_file: github.secret
    to: 'ag::gh-{/installation/id}::repo::{/repository/id}'
