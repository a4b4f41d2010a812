name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
    inputs:
      offset:
        description: Seed offset
        default: "0"

permissions:
  contents: read

concurrency:
  group: ${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: ${{ contains(fromJSON('["schedule", "workflow_dispatch"]'), github.event_name) && 300 || 90 }}
    # Debian 12 packages Chromium with its driver, and Java 17 for Cassandra.
    container:
      image: debian:12
      # Logs are not mapped on the container's overlayfs, so their tests need a volume.
      volumes:
        - /tmp
      # Tests kill processes and wait for their children to disappear, so orphans must be reaped. Others mount a
      # small file system and build a network, each in a namespace of its own, which a default container forbids.
      options: >-
        --init --cap-add SYS_ADMIN --security-opt seccomp=unconfined --security-opt apparmor=unconfined
    env:
      LANG: C.UTF-8
      # A scheduled run takes the next block of 100,000 seeds.
      OFFSET: ${{ github.event_name == 'schedule' && format('{0}00000', github.run_number) || inputs.offset || '0' }}
    steps:
      - name: Install tools
        run: |
          apt-get update
          apt-get install -y --no-install-recommends \
            ca-certificates openssl git procps maven openjdk-17-jdk-headless chromium chromium-driver \
            texlive-latex-base \
            gcc libc6-dev make liblmdb-dev libleveldb-dev librocksdb-dev cargo shellcheck zsh openssh-server openssh-client iproute2 faketime redis-server
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: "25"
      - uses: ./.github/actions/maven
      - uses: actions/cache@v6
        with:
          path: /root/.m2/repository
          key: maven-${{ hashFiles('**/pom.xml') }}
          restore-keys: maven-
      - name: Test with seed offset ${{ env.OFFSET }}
        run: >-
          .ci/run --strict
          ${{ contains(fromJSON('["schedule", "workflow_dispatch"]'), github.event_name) && '--nightly' || '' }}
          "-Dseeds.offset=$OFFSET"
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: test-reports
          path: "**/target/surefire-reports"

  # What a new user types, on the machines that the other job does not cover.
  platform:
    name: ${{ matrix.name }}
    strategy:
      fail-fast: false
      matrix:
        include:
          - {name: Linux on ARM, runner: ubuntu-24.04-arm}
          - {name: macOS, runner: macos-latest}
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: "25"
          cache: maven
      - uses: ./.github/actions/maven
      - run: mvn -B verify
      - run: ./rumbench run tour
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: test-reports-${{ matrix.runner }}
          path: "**/target/surefire-reports"
