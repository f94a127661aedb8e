name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: true

jobs:
  verify:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    # .ci/run expects root on Debian, and its tests create network namespaces.
    container:
      image: buildpack-deps:bookworm-scm
      options: --privileged --init
    env:
      LANG: C.UTF-8
      MAVEN_OPTS: -Dmaven.repo.local=/tmp/maven-repository
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - uses: actions/cache@v4
        with:
          path: /tmp/maven-repository
          key: maven-${{ hashFiles('pom.xml', '*/pom.xml') }}
          restore-keys: maven-
      - run: |
          git config --global --add safe.directory "$PWD"
          .ci/run
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: test-reports
          path: |
            */target/surefire-reports
            testcontainers-it/target/failed
