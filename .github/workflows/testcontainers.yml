# Runs the example of testcontainers-nacos on Nacos's official images.
name: Testcontainers

on:
  workflow_dispatch:
  push:
    paths: ['testcontainers-nacos/**']

permissions:
  contents: read

jobs:
  example:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        options:
          - -Dtestcontainers.version=1.21.4 -Dtestcontainers.junit=junit-jupiter -Dcluster-tag=v1.4.3 -Dtags=1.3.2,v1.4.3,v2.0.3,v3.1.1
          - -Dnacos-client.version=2.5.1 -Dtest=ReleasesTest,ClusterTest -Dtags=v2.2.3,v2.5.2,v3.2.2
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: |
            8
            17
      - run: mvn -B install -pl testcontainers-nacos -am
      - name: Run the example on Java 8, outside the checkout
        run: |
          cp -r testcontainers-nacos/example "$RUNNER_TEMP"
          cd "$RUNNER_TEMP/example"
          JAVA_HOME=$JAVA_HOME_8_X64 mvn -B test ${{ matrix.options }}
