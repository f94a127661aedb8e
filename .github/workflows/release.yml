name: Release

on:
  push:
    tags: ['v*']

permissions:
  contents: write

jobs:
  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      # These two Javas are only packed, so the processor of the runner does not matter.
      - id: x64
        uses: actions/setup-java@v4
        with: {distribution: temurin, java-version: 25, java-package: jre, architecture: x64}
      - id: aarch64
        uses: actions/setup-java@v4
        with: {distribution: temurin, java-version: 25, java-package: jre, architecture: aarch64}
      - uses: actions/setup-java@v4
        with: {distribution: temurin, java-version: 17, cache: maven}
      - run: release/build "$X64" "$AARCH64"
        env:
          X64: ${{ steps.x64.outputs.path }}
          AARCH64: ${{ steps.aarch64.outputs.path }}
      # A maintainer adds the matrix of release/check to the draft, and publishes it.
      - run: |
          test -f "target/release/catamaran-${GITHUB_REF_NAME#v}.tar.gz" ||
            { echo "The tag $GITHUB_REF_NAME is not the version in pom.xml." >&2; exit 1; }
          gh release create "$GITHUB_REF_NAME" --draft --verify-tag --notes "See CHANGELOG.md." target/release/*
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
