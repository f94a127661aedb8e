# Runs rows of scenarios.csv on Nacos's official archives and images.
name: Scenarios

on:
  workflow_dispatch:
    inputs:
      scenarios:
        description: IDs of rows for hosts, Docker or Compose, as a JSON list
        required: true
        default: '["hosts-old-linux-1-to-3", "docker-single-rollback", "compose-rolling-forward"]'

permissions:
  contents: read

jobs:
  scenario:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        id: ${{ fromJSON(inputs.scenarios) }}
    env:
      ID: ${{ matrix.id }}
      SUPPLIES: /opt/nacos-supplies
    steps:
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0 # rows with a paused job build an earlier release
          persist-credentials: false
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: |
            8
            17

      - name: Download the row's Nacos releases
        run: |
          row=$(awk -F, '$1 == ENVIRON["ID"] && $2 ~ /^(hosts|docker|compose)/' testcontainers-it/src/test/resources/scenarios.csv)
          [ -n "$row" ] || { echo "scenarios.csv has no row $ID for hosts, Docker or Compose" >&2; exit 2; }
          IFS=, read -r _ setup _ _ from rest <<<"$row"
          sudo install -d -o "$USER" "$SUPPLIES"
          cd "$SUPPLIES"
          # release/check always needs an archive of 2.5
          grep -oE '[0-9]+(\.[0-9]+){2,}' <<<"2.5.5,$from,$rest" | sort -u | while read -r version; do
            curl -fsSLO --retry 3 "https://github.com/alibaba/nacos/releases/download/$version/nacos-server-$version.tar.gz"
          done
          if [[ $setup != hosts-* ]]; then
            # before 1.4.3, neither nacos-docker's branches nor its images have the "v"
            name=v$from
            if dpkg --compare-versions "$from" lt 1.4.3; then
              name=$from
              docker pull "nacos/nacos-server:$from"
              docker tag "nacos/nacos-server:$from" "nacos/nacos-server:v$from"
            fi
            git clone --depth 1 --branch "$name" https://github.com/nacos-group/nacos-docker "nacos-docker/$from"
          fi

      - name: Install the programs of the test hosts
        run: |
          sudo apt-get update
          sudo apt-get install -y debootstrap debian-archive-keyring systemd-container nftables nginx-light
          cp -a "$JAVA_HOME_8_X64/." "$SUPPLIES/java8"
          "$CONDA/bin/conda" create -y -q -p "$SUPPLIES/mysql" --override-channels -c conda-forge mysql=5.7.20
          "$CONDA/bin/conda" create -y -q -p "$SUPPLIES/bash" --override-channels -c conda-forge bash=4.4

      - name: Run the scenario
        run: |
          gateway=$(docker network inspect bridge --format '{{(index .IPAM.Config 0).Gateway}}')
          sudo env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" release/check "$SUPPLIES" --only ScenarioIT \
            "-Dcatamaran.it.scenarios=$ID" \
            -Dcatamaran.it.engine=unix:///var/run/docker.sock "-Dcatamaran.it.applications=$gateway" \
            -Dcatamaran.it.nacos-image=nacos/nacos-server:v%s -Dcatamaran.it.mysql-image=mysql:5.7

      - name: Collect the logs
        if: always()
        run: |
          sudo find target/release-check testcontainers-it/target/scenarios -xdev -type f \
            -regextype posix-extended -regex '.*\.(log|txt|out|err|html)' -print0 | sudo tar -czf logs.tar.gz --null -T -
      - if: always()
        uses: actions/upload-artifact@v4
        with:
          name: ${{ matrix.id }}
          path: logs.tar.gz
