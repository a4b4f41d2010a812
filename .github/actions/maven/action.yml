name: Maven
description: Puts Maven 3.10 on the PATH. The machine's older Maven fetches it.
runs:
  using: composite
  steps:
    - shell: bash
      env:
        VERSION: 3.10.3
      run: |
        cd "$RUNNER_TEMP"
        mvn -B -q org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy -DoutputDirectory=. \
          "-Dartifact=org.apache.maven:apache-maven:$VERSION:tar.gz:bin"
        tar -xzf "apache-maven-$VERSION-bin.tar.gz"
        echo "$PWD/apache-maven-$VERSION/bin" >>"$GITHUB_PATH"
