name: Release

on:
  push:
    tags: ["v[0-9]+.[0-9]+.[0-9]+"]

permissions:
  contents: read

jobs:
  ci:
    uses: ./.github/workflows/ci.yml

  draft:
    needs: ci
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: ./.github/actions/setup
      - run: make vuln-check dist VERSION="$GITHUB_REF_NAME"
      - name: Check that the packages have the tag's version
        run: ls "dist/aether_gateway-${GITHUB_REF_NAME#v}-py3-none-any.whl" "dist/aether-gateway-sdk-${GITHUB_REF_NAME#v}.tgz"
      - name: Build the container image, and check that it runs
        run: |
          image="aether-gateway:$GITHUB_REF_NAME"
          docker build --build-arg VERSION="$GITHUB_REF_NAME" --build-arg COMMIT="$(git rev-parse --short=12 HEAD)" --tag "$image" .
          docker run --rm "$image" version | grep --fixed-strings "(release ${GITHUB_REF_NAME#v})"
          docker save --output "dist/aether-gateway-image_${GITHUB_REF_NAME}_linux_amd64.tar" "$image"
      - name: Write the SBOM of the image's program
        run: |
          docker cp "$(docker create "aether-gateway:$GITHUB_REF_NAME"):/gateway" "$RUNNER_TEMP/gateway"
          scripts/sbom.sh "$RUNNER_TEMP/gateway" "$GITHUB_REF_NAME" "dist/aether-gateway_$GITHUB_REF_NAME.cdx.json"
      - name: Add their checksums
        working-directory: dist
        run: sha256sum -- aether-gateway-image_*.tar *.cdx.json >>SHA256SUMS
      - run: gh release create "$GITHUB_REF_NAME" dist/* --draft --verify-tag --notes "CHANGELOG.md lists the changes."
        env:
          GH_TOKEN: ${{ github.token }}
